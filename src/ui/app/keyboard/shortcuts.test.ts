import { describe, expect, test } from 'vitest';
import type { NamedCommand } from '../../../sim/index.ts';
import { catalog } from '../../store/index.ts';
import { scene } from '../../testing/scene.ts';
import { shortcutRows, lessonShortcuts, projectorShortcutRows } from './shortcut-rows.ts';
import { shortcuts, type ShortcutContext } from './shortcuts.ts';
import type { KeyboardMode } from './modes.ts';
import { projectorOnlyShortcuts } from './projector-shortcuts.ts';

/** What a key does to the scene of the main picture. */
function pressed(chord: string, selection: ShortcutContext['state']['selection'] = { kind: 'none' }) {
  const acts: NamedCommand[] = [];
  const modes: KeyboardMode[] = [];
  shortcuts
    .find((key) => key.chords.includes(chord))
    ?.run({
      state: { ...scene, selection },
      chord,
      enter: (mode) => modes.push(mode),
      command: (name, args) => acts.push({ name, args }),
    });
  return { acts, modes };
}

describe('the table of keys', () => {
  test('gives each key one meaning', () => {
    const chords = shortcuts.flatMap((key) => key.chords);
    expect(chords.filter((chord, i) => chords.indexOf(chord) !== i)).toEqual([]);
  });

  test('has every command that the registry gives a key, under that key', () => {
    const missing = catalog.commands.filter(
      ({ id, key }) =>
        key !== '' && !shortcuts.some(({ chords, commands }) => chords.includes(key) && commands?.includes(id)),
    );
    expect(missing.map(({ id }) => id)).toEqual([]);
  });

  test('names only commands that the registry has', () => {
    const ids = new Set<string>(catalog.commands.map(({ id }) => id));
    expect(shortcuts.flatMap(({ commands }) => commands ?? []).filter((id) => !ids.has(id))).toEqual([]);
  });

  test('is the list that the dialog shows, each line once', () => {
    const rows = shortcutRows(false);
    expect(rows).toHaveLength(shortcuts.length + lessonShortcuts.length + projectorOnlyShortcuts.length);
    expect(new Set(rows.map(({ does }) => does)).size).toBe(rows.length);
    expect(rows.find(({ does }) => does === 'Undo')?.keys).toEqual(['Ctrl + Z']);
    expect(shortcutRows(true).find(({ does }) => does === 'Undo')?.keys).toEqual(['⌘ + Z']);
  });
});

test('in front of a class the list begins with what is for it, and has nothing that the presentation has not', () => {
  const rows = projectorShortcutRows(false);
  expect(rows[0]).toMatchObject({ group: 'Presentation', keys: ['PageDown'] });
  const does = rows.map((row) => row.does);
  expect(does).not.toContain('Go to a time');
  expect(does).toContain('Undo');
  expect(new Set(does).size).toBe(rows.length);
});

describe('keys of the selection', () => {
  const S2 = { kind: 'server', server: 2 } as const;

  test('C crashes a server that runs', () =>
    expect(pressed('C', S2).acts).toEqual([{ name: 'crash', args: { server: 2 } }]));
  test('T comes from the registry', () =>
    expect(pressed('T', S2).acts).toEqual([{ name: 'timeout', args: { server: 2 } }]));
  test('Shift + C lets a server take a snapshot of all it has applied', () =>
    expect(pressed('Shift+C', S2).acts).toEqual([{ name: 'compact', args: { server: 2 } }]));
  test('Shift + C with an entry selected packs all up to there', () => {
    const selection = { kind: 'entry', server: 2, index: 8, term: 1 } as const;
    expect(pressed('Shift+C', selection).acts).toEqual([{ name: 'compact', args: { server: 2, upTo: 8 } }]);
  });
  test('Shift + T asks a leader for its successor, and says who is none', () => {
    expect(pressed('Shift+T', { kind: 'server', server: 1 }).modes).toEqual([{ kind: 'transfer', server: 1 }]);
    expect(pressed('Shift+T', S2).modes).toEqual([
      { kind: 'said', text: 'S2 is not the leader. Select the leader first.' },
    ]);
  });
  test('X drops a message', () =>
    expect(pressed('X', { kind: 'message', message: 76 }).acts).toEqual([{ name: 'drop', args: { message: 76 } }]));
  test('C without a server does nothing', () => expect(pressed('C').acts).toEqual([]));
  test('a number beyond the cluster is answered with a sentence', () =>
    expect(pressed('7').modes).toEqual([{ kind: 'said', text: 'There is no S7. This cluster has S1 to S5.' }]));
});
