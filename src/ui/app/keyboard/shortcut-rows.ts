import type { ShortcutRow } from '../../views/dialogs/ShortcutsDialog.tsx';
import type { KeyChord } from './chord.ts';
import { type ShortcutGroup, type Shortcut, shortcuts } from './shortcuts.ts';
import { shortcutText } from './shortcut-text.ts';
import { projectorOnlyShortcuts, projectorShortcuts } from './projector-shortcuts.ts';

/** Listed for the dialog only. `views/lesson-player/use-lesson-keys.ts` handles them before the normal shortcuts. */
export const lessonShortcuts: readonly Omit<Shortcut, 'run'>[] = [
  { chords: ['1', '2', '3', '4', '5'], group: 'lesson', does: 'answer' },
  { chords: ['Enter'], group: 'lesson', does: 'continue' },
  { chords: ['Backspace'], group: 'lesson', does: 'goBack' },
];

const groups = Object.keys(shortcutText.groups) as ShortcutGroup[];

/** Returns the rows of the keyboard shortcuts dialog, by group. On a Mac, Mod is the Command key. */
export const shortcutRows = (mac: boolean) =>
  rowsOf(groups, [...shortcuts, ...lessonShortcuts, ...projectorOnlyShortcuts], mac);

/** Returns only the rows that apply during a presentation, with the presenter's shortcuts first. */
export const projectorShortcutRows = (mac: boolean) =>
  rowsOf(['presentation', ...groups.filter((group) => group !== 'presentation')], projectorShortcuts, mac);

function rowsOf(
  order: readonly ShortcutGroup[],
  table: readonly Omit<Shortcut, 'run'>[],
  mac: boolean,
): readonly ShortcutRow[] {
  return order.flatMap((group) =>
    table
      .filter((key) => key.group === group)
      .map(({ chords, does, needs }) => ({
        group: shortcutText.groups[group],
        keys: shorten(chords).map((chord) => formatChord(chord, mac)),
        description: typeof does === 'string' ? shortcutText.does[does] : does.label,
        when: needs ? shortcutText.when[needs] : '',
      })),
  );
}

const NAMES: Readonly<Record<string, string>> = { ArrowRight: '→', ArrowLeft: '←', ContextMenu: 'Menu' };

/** Abbreviates a long list of keys, such as the digits, to a range. */
function shorten(chords: readonly KeyChord[]): readonly KeyChord[] {
  return chords.length > 4 ? [`${chords[0]} – ${chords.at(-1)}`] : chords;
}

/** Formats a chord for display, as in `Shift + K`. */
export function formatChord(chord: KeyChord, mac: boolean): string {
  if (chord === '+') return chord;
  return chord
    .split('+')
    .map((part) => (part === 'Mod' ? (mac ? '⌘' : 'Ctrl') : (NAMES[part] ?? part)))
    .join(' + ');
}
