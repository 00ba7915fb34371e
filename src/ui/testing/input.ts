/** Keyboard and form input for tests that use `renderApp`. */
import { act } from '@testing-library/react';
import { user } from './render-app.tsx';

/** This is more key presses than it takes to reach any control. */
const MAX_PRESSES = 120;

/** Presses each chord in turn, for example `'c'`, `'Enter'`, `'Shift+G'` or `'Control+z'`. */
export async function press(...chords: readonly string[]): Promise<void> {
  for (const chord of chords) {
    const modifiers = chord.split(/\+(?=.)/);
    const key = modifiers.pop()!;
    const keyDowns = modifiers.map((name) => `{${name}>}`).join('');
    const keyUps = modifiers.map((name) => `{/${name}}`).join('');
    await user.keyboard(keyDowns + descriptorOf(key) + keyUps);
  }
}

/** Converts a key name to the notation of `user-event`. */
function descriptorOf(key: string): string {
  if (key === 'Space') return ' ';
  return key.length > 1 ? `{${key}}` : key.replace(/[[{]/, '$&$&');
}

/** Focuses an element and presses a chord there. */
export async function pressOn(element: HTMLElement, chord: string): Promise<void> {
  act(() => element.focus());
  await press(chord);
}

/** Presses `chord` until the focus is on or inside one of `targets`. Fails if the key never leads there. */
export async function navigateTo(targets: HTMLElement | readonly HTMLElement[], chord = 'Tab'): Promise<void> {
  const list = [targets].flat();
  for (let presses = 0; !list.some((target) => target.contains(document.activeElement)); presses++) {
    if (presses === MAX_PRESSES) throw new Error(`${chord} does not lead to ${list[0]?.outerHTML}`);
    await press(chord);
  }
}

/** Replaces the text of a field. */
export async function fill(field: HTMLElement, text: string): Promise<void> {
  await user.clear(field);
  if (text !== '') await user.paste(text);
}

export const focusedElement = (): HTMLElement => document.activeElement as HTMLElement;
