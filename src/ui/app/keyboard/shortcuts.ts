/** Every key of the page, once: the keyboard acts by this table, and the list of keys shows it. */
import type { ServerId } from '../../../raft/core/types.ts';
import type { CommandFunction, CommandName } from '../../../sim/index.ts';
import type { MessageId } from '../../../sim/state/types.ts';
import { MS } from '../../../sim/util/time.ts';
import { actions, catalog, type CatalogCommand, type State } from '../../store/index.ts';
import {
  previousCause,
  firstEffect,
  loadExplanation,
  LATEST_KEY_EVENT,
} from '../../views/side-panel/why/explanation.ts';
import { isTimelineFolded } from '../../hooks/use-screen.ts';
import { whyQueryFor } from '../../components/why-query.ts';
import type { KeyChord } from './chord.ts';
import type { shortcutText } from './shortcut-text.ts';
import type { KeyboardMode } from './modes.ts';
import { appText } from '../text.ts';

type ShortcutText = typeof shortcutText;
export type ShortcutGroup = keyof ShortcutText['groups'];
type Condition = keyof ShortcutText['when'];

/** What a key may look at and do. */
export interface ShortcutContext {
  readonly state: State;
  readonly chord: KeyChord;
  enter(mode: KeyboardMode): void;
  /** Carries out a command of the registry; a refusal is said in the mode line. */
  readonly command: CommandFunction<void>;
}

export interface Shortcut {
  readonly chords: readonly KeyChord[];
  readonly group: ShortcutGroup;
  /** By its name in the list of keys; a command of the registry brings its label. */
  readonly does: keyof ShortcutText['does'] | { readonly label: string };
  /** What must be selected. */
  readonly needs?: Condition;
  /** The commands of the registry that it carries out. */
  readonly commands?: readonly CommandName[];
  /** It goes on while it is held down. */
  readonly repeats?: boolean;
  readonly run: (pressed: ShortcutContext) => void;
}

/** In microseconds. */

/** Rows of the list of keys that stand under one heading. */
export const shortcutsInGroup = (group: ShortcutGroup, some: readonly Omit<Shortcut, 'group'>[]): readonly Shortcut[] =>
  some.map((key) => ({ ...key, group }));

const explicitShortcuts: readonly Shortcut[] = [
  ...shortcutsInGroup('time', [
    { chords: ['Space'], does: 'togglePlay', run: actions.togglePlay },
    { chords: ['ArrowRight'], does: 'step', repeats: true, run: actions.step },
    { chords: ['ArrowLeft'], does: 'stepBack', repeats: true, run: actions.stepBack },
    { chords: ['Shift+ArrowRight'], does: 'nextKey', repeats: true, run: actions.nextKeyEvent },
    { chords: ['Shift+ArrowLeft'], does: 'previousKey', repeats: true, run: actions.previousKeyEvent },
    { chords: ['Alt+Shift+ArrowRight'], does: 'nextArrival', repeats: true, run: actions.nextMessage },
    { chords: ['Alt+Shift+ArrowLeft'], does: 'previousArrival', repeats: true, run: actions.previousMessage },
    { chords: ['Alt+ArrowRight'], does: 'forth', repeats: true, run: () => actions.nudge(MS) },
    { chords: ['Alt+ArrowLeft'], does: 'back', repeats: true, run: () => actions.nudge(-MS) },
    { chords: ['Home'], does: 'start', run: actions.goToStart },
    { chords: ['End'], does: 'end', run: actions.goToEnd },
    { chords: ['G'], does: 'goTo', run: () => actions.openDialog('goTo') },
    { chords: ['Shift+G'], does: 'runUntil', run: () => actions.openDialog('runUntil') },
    { chords: ['['], does: 'cause', repeats: true, run: (it) => walk(it, 'cause') },
    { chords: [']'], does: 'effect', repeats: true, run: (it) => walk(it, 'effect') },
    { chords: ['B'], does: 'bookmark', run: () => actions.addBookmark() },
    { chords: ['Shift+B'], does: 'bookmarks', run: () => actions.openDialog('bookmarks') },
    { chords: ['+', '='], does: 'faster', repeats: true, run: actions.faster },
    { chords: ['-'], does: 'slower', repeats: true, run: actions.slower },
    { chords: ['0'], does: 'realTime', run: () => actions.setSpeed(1) },
    { chords: ['A'], does: 'follow', run: actions.setAutoSpeed },
    { chords: ['Mod+Z'], does: 'undo', run: actions.undo },
    { chords: ['Mod+Shift+Z'], does: 'redo', run: actions.redo },
  ]),
  ...shortcutsInGroup('select', [
    {
      chords: ['1', '2', '3', '4', '5', '6', '7', '8', '9'],
      does: 'server',
      run: ({ state, chord, enter }) => {
        const server = Number(chord);
        const { noServer, onlyServer } = appText.modes;
        if (server <= state.size) actions.select({ kind: 'server', server });
        else enter({ kind: 'said', text: state.size === 1 ? onlyServer(server) : noServer(server, state.size) });
      },
    },
    { chords: ['M'], does: 'nextMessage', repeats: true, run: (pressed) => selectMessage(pressed, 1) },
    { chords: ['Shift+M'], does: 'previousMessage', repeats: true, run: (pressed) => selectMessage(pressed, -1) },
    { chords: ['Enter'], does: 'card', needs: 'selection', run: () => actions.openPanel('inspect') },
    { chords: ['.', 'Shift+F10', 'ContextMenu'], does: 'menu', needs: 'selection', run: openSelectionMenu },
  ]),
  ...shortcutsInGroup('servers', [
    { chords: ['C'], does: 'crash', ...turning('down', 'crash', 'restart') },
    { chords: ['P'], does: 'pause', ...turning('paused', 'pause', 'resume') },
    {
      chords: ['Shift+C'],
      does: 'snapshot',
      needs: 'holder',
      commands: ['compact'],
      run: ({ state: { selection }, command }) => {
        if (selection.kind === 'entry') command('compact', { server: selection.server, upTo: selection.index });
        else if (selection.kind === 'server') command('compact', { server: selection.server });
      },
    },
    {
      chords: ['Shift+T'],
      does: 'transfer',
      needs: 'server',
      commands: ['transfer'],
      run: onSelectedServer((server, { state, enter }) => {
        const leads = state.servers[server]?.role === 'leader';
        enter(leads ? { kind: 'transfer', server } : { kind: 'said', text: appText.modes.leadsNot(server) });
      }),
    },
  ]),
  ...shortcutsInGroup('messages', [
    {
      chords: ['D'],
      does: 'delay',
      needs: 'message',
      commands: ['delay'],
      run: onSelectedMessage((message, { enter }) => enter({ kind: 'delay', message, digits: '' })),
    },
  ]),
  ...shortcutsInGroup('network', [
    { chords: ['W'], does: 'write', commands: ['write'], run: () => actions.openDialog('write') },
    { chords: ['R'], does: 'read', commands: ['read'], run: () => actions.openDialog('read') },
    { chords: ['K'], does: 'cut', commands: ['cut', 'healLink'], run: (pressed) => cut(pressed, false) },
    { chords: ['Shift+K'], does: 'cutOneWay', commands: ['cutOneWay'], run: (pressed) => cut(pressed, true) },
    {
      chords: ['L'],
      does: 'partition',
      commands: ['partition'],
      run: ({ enter }) => enter({ kind: 'partition', side: [] }),
    },
    {
      chords: ['Shift+I'],
      does: 'members',
      commands: ['changeMembers'],
      run: ({ state }) => {
        // The tool lies on the stage, which a space-time diagram hides.
        if (state.dock === 'spaceTime') actions.openDialog('members');
        else actions.setTool(state.tool === 'members' ? 'select' : 'members');
      },
    },
  ]),
  ...shortcutsInGroup('page', [
    {
      chords: ['E'],
      does: 'spaceTime',
      run: ({ state }) => unfoldTime(state.dock),
    },
    { chords: ['S'], does: 'share', run: () => actions.openDialog('share') },
    { chords: ['Shift+A'], does: 'code', run: () => actions.openDialog('qrCode') },
    { chords: ['F'], does: 'present', run: actions.present },
    { chords: ['/', 'Mod+K'], does: 'search', run: () => actions.openDialog('search') },
    { chords: ['Shift+S'], does: 'scenarios', run: () => actions.setPage('library') },
    { chords: ['Shift+L'], does: 'lessons', run: () => actions.setPage('lessons') },
    { chords: ['Shift+E'], does: 'setLogs', run: () => actions.setPage('logEditor') },
    { chords: ['Shift+Q'], does: 'ask', run: () => actions.openModelChecker() },
    { chords: ['Y'], does: 'why', run: () => actions.openPanel('why') },
    { chords: ['U'], does: 'rules', run: () => actions.openPanel('rules') },
    { chords: ['I'], does: 'inspect', run: () => actions.openPanel('inspect') },
    { chords: ['V'], does: 'safety', run: () => actions.openPanel('safety') },
    { chords: ['O'], does: 'network', run: () => actions.openPanel('network') },
    { chords: ['Shift+W'], does: 'clientSettings', run: actions.openClientSettings },
    { chords: ['Q'], does: 'tell', run: () => actions.openPanel('notes') },
    { chords: ['Shift+Y'], does: 'events', run: () => actions.openPanel('events') },
    { chords: ['\\'], does: 'panel', run: ({ state }) => actions.setPanelOpen(!state.panelOpen) },
    { chords: ['J'], does: 'say', run: actions.announceState },
    { chords: ['?'], does: 'keys', run: () => actions.openDialog('keys') },
    { chords: ['Esc'], does: 'escape', run: leave },
  ]),
];

/** Commands that need nothing but the selection: the registry says all there is to say about their keys. */
const commandShortcuts: readonly Shortcut[] = catalog.commands
  .filter(({ id, key }) => key !== '' && !explicitShortcuts.some(({ commands }) => commands?.includes(id)))
  .flatMap(keyOf);

export const shortcuts: readonly Shortcut[] = [...explicitShortcuts, ...commandShortcuts];

/** For other layouts of the run: without some, and of those of the page itself only some. */
export const shortcutsExcept = (
  without: readonly Shortcut['does'][],
  ofThePage: readonly Shortcut['does'][],
): readonly Shortcut[] =>
  shortcuts.filter(({ does, group }) => (group === 'page' ? ofThePage.includes(does) : !without.includes(does)));

/** For `map`: keys that do this act in another way, which may begin or end with their own. */
export const overrideShortcut =
  (some: readonly Shortcut['does'][], act: (pressed: ShortcutContext, own: Shortcut['run']) => void) =>
  (key: Shortcut): Shortcut =>
    some.includes(key.does) ? { ...key, run: (pressed) => act(pressed, key.run) } : key;

function keyOf({ id, label, key, subject, params }: CatalogCommand): readonly Shortcut[] {
  const entry = { chords: [key], does: { label }, commands: [id] };
  const [only, ...others] = params.filter((param) => !('default' in param));
  if (others.length > 0) return [];
  if (!only && subject === 'network')
    return shortcutsInGroup('network', [{ ...entry, run: ({ command }) => command(id, {}) }]);
  if (only?.type === 'server') {
    const run = onSelectedServer((server, { command }) => command(id, { [only.name]: server }));
    return shortcutsInGroup('servers', [{ ...entry, needs: 'server', run }]);
  }
  if (only?.type === 'message') {
    const run = onSelectedMessage((message, { command }) => command(id, { [only.name]: message }));
    return shortcutsInGroup('messages', [{ ...entry, needs: 'message', run }]);
  }
  return [];
}

/** Each time more of it: strip, rows, space-time diagram; then back. Only low pages have the strip. */
function unfoldTime(dock: State['dock']): void {
  const folded = isTimelineFolded();
  actions.setTimelineUnfolded(dock === 'timeline' && folded);
  if (dock === 'spaceTime' || !folded) actions.setDock(dock === 'timeline' ? 'spaceTime' : 'timeline');
}

/** The menu of the selection is the stage's own: it opens when the thing that stands for it there hears the key. */
function openSelectionMenu(): void {
  const selected = document.querySelector<HTMLElement>('[data-thing][data-selected]');
  selected?.focus();
  selected?.dispatchEvent(new KeyboardEvent('keydown', { key: 'ContextMenu', bubbles: true, cancelable: true }));
}

/** Along the reasons of what Why? tells; what it arrives at is shown and selected. */
async function walk(
  { state: { explanationQuery, selection }, enter }: ShortcutContext,
  to: 'cause' | 'effect',
): Promise<void> {
  const explanation = await loadExplanation(explanationQuery ?? whyQueryFor(selection) ?? LATEST_KEY_EVENT);
  const event = explanation && (to === 'cause' ? previousCause(explanation) : firstEffect(explanation));
  if (event === null) enter({ kind: 'said', text: appText.modes.noMore[to] });
  else actions.seekEvent(event);
}

function leave({ state }: ShortcutContext): void {
  if (state.search) actions.cancelSearch();
  else if (state.tool !== 'select') actions.setTool('select');
  else if (state.selection.kind !== 'none') actions.select({ kind: 'none' });
  else if (state.viewAs !== 0) actions.setViewAs(0);
  else if (state.comparedBranch !== 0) actions.compareWith(0);
}

function cut({ enter }: ShortcutContext, oneWay: boolean): void {
  enter({ kind: 'cut', oneWay, from: 0 });
}

/** One key for a command and for what takes it back, which is carried out where the server has that status already. */
function turning(
  status: 'down' | 'paused',
  there: 'crash' | 'pause',
  back: 'restart' | 'resume',
): Pick<Shortcut, 'needs' | 'commands' | 'run'> {
  const run = onSelectedServer((server, { state, command }) =>
    command(state.servers[server]?.status === status ? back : there, { server }),
  );
  return { needs: 'server', commands: [there, back], run };
}

export function onSelectedServer(act: (server: ServerId, pressed: ShortcutContext) => void): Shortcut['run'] {
  return (pressed) => {
    const { selection } = pressed.state;
    if (selection.kind === 'server') act(selection.server, pressed);
  };
}

export function onSelectedMessage(act: (message: MessageId, pressed: ShortcutContext) => void): Shortcut['run'] {
  return (pressed) => {
    const { selection } = pressed.state;
    if (selection.kind === 'message') act(selection.message, pressed);
  };
}

function selectMessage({ state, enter }: ShortcutContext, step: 1 | -1): void {
  const byArrival = [...state.messages].sort((a, b) => a.deliverAt - b.deliverAt || a.id - b.id);
  const { selection } = state;
  const here = selection.kind === 'message' ? byArrival.findIndex(({ id }) => id === selection.message) : -1;
  const start = here < 0 && step < 0 ? 0 : here;
  const next = byArrival[(start + step + byArrival.length) % byArrival.length];
  if (next) actions.select({ kind: 'message', message: next.id });
  else enter({ kind: 'said', text: appText.modes.noMessages });
}
