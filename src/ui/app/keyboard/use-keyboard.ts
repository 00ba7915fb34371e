import { useEffect, useMemo, useState } from 'react';
import type { CommandFunction } from '../../../sim/index.ts';
import { hasPassiveFocus } from '../../kit/controls/index.ts';
import { actions, useStore, type State } from '../../store/index.ts';
import { chordOf, isCharacterKey } from './chord.ts';
import { shortcuts, type Shortcut, type ShortcutContext } from './shortcuts.ts';
import { pressInMode, type KeyboardMode } from './modes.ts';
import { appText } from '../text.ts';

const NONE: KeyboardMode = { kind: 'none' };

/** What a key does and what it needs, whatever led to it. */
type ShortcutAction = Pick<Shortcut, 'needs' | 'run'>;
const TRIGGER_EVENT = 'raftarium-act';

/** Does it for whoever found it by a word; the layout that is shown carries it out, and says what is missing. */
export const triggerShortcut = (doing: ShortcutAction): boolean =>
  window.dispatchEvent(new CustomEvent(TRIGGER_EVENT, { detail: doing }));

/** Listens to the keys of a layout; answers with the mode they are in. */
export function useKeyboard(own: readonly Shortcut[] = shortcuts): KeyboardMode {
  const [mode, setMode] = useState<KeyboardMode>(NONE);
  const table = useMemo(() => new Map(own.flatMap((key) => key.chords.map((chord) => [chord, key] as const))), [own]);
  useEffect(() => {
    const command: CommandFunction<void> = (name, args) => void say(actions.command(name, args));
    const say = async (answer: Promise<string>) => {
      const text = await answer;
      if (text !== '') setMode({ kind: 'said', text });
    };
    const listen = (event: KeyboardEvent) => {
      const state = useStore.getState();
      const chord = chordOf(event);
      if (!isForThePage(event, chord, state)) return;
      const next = pressInMode(mode, chord, state);
      if (next) {
        setMode(next.mode);
        if (next.act) command(next.act.name, next.act.args);
        return event.preventDefault();
      }
      const key = table.get(chord);
      if (!key || (event.repeat && !key.repeats) || isForTheControl(event, chord)) return;
      setMode(NONE);
      if (press(key, { state, chord, enter: setMode, command })) event.preventDefault();
    };
    const act = (event: Event) => {
      setMode(NONE);
      press((event as CustomEvent<ShortcutAction>).detail, {
        state: useStore.getState(),
        chord: '',
        enter: setMode,
        command,
      });
    };
    // Before the control hears it: it would take the key for its own.
    const listenFirst = (event: KeyboardEvent) => {
      if (!bypassesControl(event, chordOf(event))) return;
      listen(event);
      if (event.defaultPrevented) event.stopPropagation();
    };
    window.addEventListener('keydown', listenFirst, { capture: true });
    window.addEventListener('keydown', listen);
    window.addEventListener(TRIGGER_EVENT, act);
    return () => {
      window.removeEventListener('keydown', listenFirst, { capture: true });
      window.removeEventListener('keydown', listen);
      window.removeEventListener(TRIGGER_EVENT, act);
    };
  }, [mode, table]);
  return mode;
}

/** False when the browser may do with the key what it does. */
function press(key: ShortcutAction, pressed: ShortcutContext): boolean {
  if (key.needs && !isSelected(key, pressed.state)) {
    // Enter and the menu keys mean other things elsewhere: no complaint about them.
    if (key.needs === 'selection') return false;
    pressed.enter({ kind: 'said', text: appText.missing[key.needs] });
  } else key.run(pressed);
  return true;
}

function isSelected({ needs }: ShortcutAction, { selection }: State): boolean {
  if (needs === 'holder') return selection.kind === 'server' || selection.kind === 'entry';
  return needs === 'selection' ? selection.kind !== 'none' : selection.kind === needs;
}

const RADIOS = 'input[type=radio]';
const SWITCHES = 'input[type=checkbox]';
const FIELDS = `input:not(${RADIOS}, ${SWITCHES}), select, textarea, [contenteditable]`;
const HANDLES_OWN_KEYS = 'dialog, [role=dialog], [role=menu], [popover]';
const MODAL = 'dialog:modal';
const OPEN_PANEL = '[popover=auto]:popover-open';
const BUTTONS = 'button, a, summary, [role=button], [role=gridcell], [role=row], [role=slider], [role=separator]';
const CLOSED = 'dialog:not([open])';

/** The browser leaves the focus in a dialog for a moment after it has closed it: that is nowhere. */
const targetOf = ({ target }: KeyboardEvent) =>
  target instanceof Element && !target.closest(CLOSED) ? target : document.body;

/** A key belongs to the field or the dialog that has the focus before it belongs to the page. */
function isForThePage(event: KeyboardEvent, chord: string, state: State): boolean {
  // What the page sends itself has found its place already.
  if (event.defaultPrevented || event.isComposing || !event.isTrusted) return false;
  if (isCharacterKey(chord) && !state.singleKeys) return false;
  // The run below a page of its own hears nothing.
  if (state.page !== 'run') return false;
  // Nor below a dialog that is still being loaded.
  if (state.dialog !== 'none' && !document.querySelector(CLOSED)) return false;
  // Nor below a modal dialog, even when the focus is nowhere: the browser's own Esc closes that.
  if (document.querySelector(MODAL)) return false;
  // The browser closes an open panel wherever the focus is, but not by a key that the page has taken.
  if (chord === 'Esc' && document.querySelector(OPEN_PANEL)) return false;
  return !targetOf(event).closest(`${FIELDS}, ${HANDLES_OWN_KEYS}`);
}

/** Where arrows go on with what a click has begun: along a line, through a table, among choices. */
const ARROW_CONTROLS = '[role=slider], [role=separator], [role=grid], input';

/** Space and arrows mean the page as long as the focus has only come to a control by a click. */
function bypassesControl(event: KeyboardEvent, chord: string): boolean {
  const target = targetOf(event);
  if (!hasPassiveFocus(target)) return false;
  if (chord === 'Space') return true;
  // A clicker sends arrows, too, whatever was clicked before.
  const goesOn = !useStore.getState().presenting && target.closest(ARROW_CONTROLS) !== null;
  return /^(Arrow(Left|Right)|Home|End)$/.test(chord) && !goesOn;
}

/** On a focused button Space and Enter press it, arrows choose among radio buttons; only a mode comes before them. */
function isForTheControl(event: KeyboardEvent, chord: string): boolean {
  if (bypassesControl(event, chord)) return false;
  const target = targetOf(event);
  if (chord === 'Space' || chord === 'Enter') return target.closest(`${BUTTONS}, ${RADIOS}, ${SWITCHES}`) !== null;
  return chord.startsWith('Arrow') && target.matches(RADIOS);
}
