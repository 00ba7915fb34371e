/** What there is to do, for whoever looks for it by a word: it is done, or the place opens where it is done. */
import { actions, catalog, type CatalogCommand, type State, useStore } from '../../store/index.ts';
import { asSentence } from '../../components/text/as-sentence.ts';
import { dialogText } from '../../views/dialogs/text.ts';
import { editorText } from '../../views/editor/text.ts';
import { experimentText } from '../../views/experiment/text.ts';
import { quizText } from '../../views/quiz/text.ts';
import type { SearchableAction } from '../../views/search/entries.ts';
import { triggerShortcut } from '../keyboard/use-keyboard.ts';
import { formatChord } from '../keyboard/shortcut-rows.ts';
import { shortcutText } from '../keyboard/shortcut-text.ts';
import { type Shortcut, shortcuts, onSelectedMessage, onSelectedServer } from '../keyboard/shortcuts.ts';
import { appText } from '../text.ts';

/** Keys that need another key or a selection to mean anything, and what the reader is doing already. */
const NOT_SEARCHABLE: readonly Shortcut['does'][] = ['server', 'card', 'menu', 'escape', 'search'];
/** They open or fold the side panel, which a lesson does not have. */
const OF_THE_PANEL: readonly Shortcut['does'][] = [
  'why',
  'rules',
  'inspect',
  'safety',
  'network',
  'clientSettings',
  'notes',
  'events',
  'panel',
];
/** Commands that others stand for: each dial and option has its own line, and a link heals both ways where it is listed. */
const STOOD_FOR: readonly CatalogCommand['id'][] = ['setDial', 'setOption', 'healOneWay'];

const openDialog = (dialog: State['dialog']) => () => actions.openDialog(dialog);
const ask = (what: State['modelCheckPreset']) => () => actions.openModelChecker(what);
const openPage = (page: State['page']) => () => actions.setPage(page);

/** Every one under one name. On a Mac, Mod is the command key. */
export function searchableActions(mac: boolean): readonly SearchableAction[] {
  const hasPanel = useStore.getState().lesson === null;
  const ofKeys = shortcuts.flatMap((key): readonly SearchableAction[] => {
    const { does, chords, group, commands } = key;
    if (typeof does !== 'string' || commands || NOT_SEARCHABLE.includes(does)) return [];
    if (!hasPanel && OF_THE_PANEL.includes(does)) return [];
    const about = {
      title: shortcutText.does[does],
      help: shortcutText.groups[group],
      key: formatChord(chords[0]!, mac),
    };
    return [{ id: does, ...about, run: () => triggerShortcut(key) }];
  });
  const ofRegistry = catalog.commands.flatMap((command): readonly SearchableAction[] => {
    const { id, label, help, key } = command;
    const run = runOf(command, hasPanel);
    if (run === null || STOOD_FOR.includes(id)) return [];
    return [{ id, title: label, help, key: key && formatChord(key, mac), run }];
  });
  const dials = catalog.settings.map(({ id, label, description: help }): SearchableAction => ({
    id,
    title: label,
    help,
    key: '',
    run: () => actions.openSetting(id),
  }));
  const options = catalog.options.map(({ id, group, label, help }): SearchableAction => ({
    // A command may have the same name.
    id: `option/${id}`,
    title: label,
    help,
    key: '',
    run: group === 'clients' ? actions.openClientSettings : actions.openOptions,
  }));
  const ways = catalog.readModes.map(({ id, label, description }): SearchableAction => ({
    id: `way/${id}`,
    title: `Read mode: ${label}`,
    help: asSentence(description),
    key: '',
    run: () => triggerShortcut({ run: ({ command }) => command('setReads', { way: id }) }),
  }));
  return [...ofRegistry, ...ofKeys, ...ways, ...(hasPanel ? [...dials, ...options] : []), ...withoutKeys];
}

/** What has neither a key nor a command. */
const withoutKeys: readonly SearchableAction[] = [
  { id: 'newRun', title: dialogText.newRun.title, help: dialogText.newRun.serversNote, run: openDialog('newRun') },
  { id: 'stops', title: dialogText.stops.title, help: appText.acts.stops, run: openDialog('keyEvents') },
  { id: 'branches', title: dialogText.branches.title, help: appText.acts.branches, run: openDialog('branches') },
  { id: 'quiz', title: quizText.title, help: quizText.sentence, run: openPage('quiz') },
  { id: 'experiment', title: experimentText.title, help: appText.acts.experiment, run: openPage('experiment') },
  {
    id: 'game',
    title: 'Break it',
    help: 'Play a game in which one rule is turned off and you control the network to make Raft fail.',
    run: openPage('game'),
  },
  {
    id: 'lost',
    title: 'Can a committed entry be lost?',
    help: 'Use the model checker to search the runs that can follow from the current state.',
    run: ask({ question: { kind: 'committedLost' } }),
  },
  {
    id: 'ahead',
    title: 'What could happen next?',
    help: 'List what can happen in the next two steps, grouped by outcome.',
    run: ask({ question: 'next' }),
  },
  {
    id: 'small',
    title: 'Check all runs of three servers',
    help: 'Use the model checker to search exhaustively for a counterexample.',
    run: ask({ start: { kind: 'small' } }),
  },
  { id: 'editor', title: editorText.title, help: appText.acts.editor, run: openPage('editor') },
].map((act) => ({ ...act, key: '' }));

/** Null where the place of it is in a panel that is not there. */
function runOf({ id, subject, params }: CatalogCommand, hasPanel: boolean): (() => void) | null {
  // Its key may do something else to a server that is down or paused: here it is this very command.
  if (subject === 'server') {
    const run = onSelectedServer((server, { command }) => command(id, { server }));
    return () => triggerShortcut({ needs: 'server', run });
  }
  if (subject === 'message' && params.length === 1) {
    const run = onSelectedMessage((message, { command }) => command(id, { message }));
    return () => triggerShortcut({ needs: 'message', run });
  }
  if (subject === 'clock')
    return () =>
      triggerShortcut({ run: ({ state, command }) => command(id, { clock: state.manual ? 'auto' : 'manual' }) });
  // A key for two commands begins with its own. Where the members are chosen, servers are added, too.
  const key = shortcuts.find(({ commands }) => commands?.[0] === (subject === 'members' ? 'changeMembers' : id));
  if (key) return () => triggerShortcut(key);
  if (!hasPanel) return null;
  if (id === 'setReads' || params.some(({ type }) => type === 'client')) return actions.openClientSettings;
  return subject === 'option' ? actions.openOptions : () => actions.openPanel(subject === 'rule' ? 'rules' : 'network');
}
