/** One key press as text: `Space`, `K`, `Shift+K`, `Mod+Shift+Z`, `?`. Mod is Ctrl, or Cmd on a Mac. */
export type KeyChord = string;

const NAMES: Readonly<Record<string, string>> = { ' ': 'Space', Escape: 'Esc', Spacebar: 'Space' };

export type KeyPress = Pick<KeyboardEvent, 'key' | 'shiftKey' | 'ctrlKey' | 'metaKey' | 'altKey'>;

/**
 * Shift is included only for letters and named keys, because a symbol such as `?` or `+` already implies it. Likewise,
 * Ctrl+Alt is left out for symbols such as `[`, because many keyboards report AltGr that way.
 */
export function chordOf({ key, shiftKey, ctrlKey, metaKey, altKey }: KeyPress): KeyChord {
  const name = NAMES[key] ?? (key.length === 1 ? key.toUpperCase() : key);
  const symbol = key.length === 1 && key !== ' ' && !/\p{L}/u.test(key);
  const altGr = symbol && ctrlKey && altKey;
  return [
    (ctrlKey || metaKey) && !altGr ? 'Mod' : '',
    altKey && !altGr ? 'Alt' : '',
    shiftKey && !symbol ? 'Shift' : '',
    name,
  ]
    .filter((part) => part !== '')
    .join('+');
}

/** Whether the key also types a character. Users must be able to turn such shortcuts off (WCAG 2.1.4). */
export function isCharacterKey(chord: KeyChord): boolean {
  return /^(Shift\+)?(Space|[^+]|\+)$/.test(chord);
}
