import { describe, expect, test, vi } from 'vitest';
import { actions, useStore, type State } from '../../store/index.ts';
import { scene } from '../../testing/scene.ts';
import { showScene } from '../../testing/show-scene.ts';
import { selectProjectorShowsLogs } from '../../views/projector/logs-visibility.ts';
import { closeTopLayer, projectorOnlyShortcuts, projectorShortcuts } from './projector-shortcuts.ts';

const question = {
  text: 'Who?',
  prompt: { kind: 'choice', answers: [{ text: 'S1' }, { text: 'S2' }] },
} as const;
const asking = { lesson: { steps: [{ question }] }, position: { step: 0, phase: 'asking' }, handCounts: [0, 0] };

const show = (changes: Partial<State>) => showScene({ presenting: true, lesson: null, ...changes });
const press = (chord: string) =>
  projectorShortcuts
    .find(({ chords }) => chords.includes(chord))
    ?.run({ state: useStore.getState(), chord, enter: () => {}, command: () => {} });

describe('keys in front of a class', () => {
  test('have one meaning each', () => {
    const chords = projectorShortcuts.flatMap((key) => key.chords);
    expect(chords.filter((chord, i) => chords.indexOf(chord) !== i)).toEqual([]);
  });

  test('have those of every clicker', () => {
    const chords = projectorOnlyShortcuts.flatMap((key) => key.chords);
    expect(chords).toEqual(expect.arrayContaining(['PageDown', 'PageUp', '.', 'B']));
  });

  test('open nothing that is not in the presentation', () => {
    const does = projectorShortcuts.map((key) => key.does);
    for (const page of ['share', 'scenarios', 'panel', 'rules', 'inspect', 'bookmark', 'present'])
      expect(does).not.toContain(page);
  });

  test('keep those that act on the picture', () => {
    const does = projectorShortcuts.map((key) => key.does);
    for (const act of ['togglePlay', 'step', 'undo', 'server', 'crash', 'partition', 'keys'])
      expect(does).toContain(act);
  });
});

describe('hands', () => {
  test('are counted by digits while a question is open, and taken back by U', () => {
    const undo = vi.spyOn(actions, 'undo').mockImplementation(() => {});
    show({ lesson: asking as unknown as State['lesson'] });
    press('2');
    press('2');
    press('1');
    // There are two answers.
    press('3');
    expect(useStore.getState().lesson?.handCounts).toEqual([1, 2]);
    press('U');
    expect(useStore.getState().lesson?.handCounts).toEqual([0, 2]);
    expect(undo).not.toHaveBeenCalled();
  });

  test('are not meant where nothing is asked: a digit selects, U undoes', () => {
    const select = vi.spyOn(actions, 'select').mockImplementation(() => {});
    const undo = vi.spyOn(actions, 'undo').mockImplementation(() => {});
    show({});
    press('2');
    press('U');
    expect(select).toHaveBeenCalledWith({ kind: 'server', server: 2 });
    expect(undo).toHaveBeenCalled();
  });
});

test('to the start is no way without return while a question is open', () => {
  vi.spyOn(actions, 'goToStart').mockImplementation(() => {});
  const say = vi.spyOn(actions, 'showNotice').mockImplementation(() => {});
  show({});
  press('Home');
  expect(say).not.toHaveBeenCalled();
  show({ lesson: asking as unknown as State['lesson'] });
  press('Home');
  expect(say).toHaveBeenCalledWith('Press End to return to the question.');
});

describe('the logs in front of a class', () => {
  const shown = () => selectProjectorShowsLogs(useStore.getState());
  const empty = { ...scene.logs, longest: 0 };
  const asks = (shows: 'logs' | 'timeline') =>
    ({ ...asking, lesson: { steps: [{ question, shows }] } }) as unknown as State['lesson'];

  test('are seen as soon as there are entries, and beside a question if it is about them', () => {
    show({ logs: empty });
    expect(shown()).toBe(false);
    show({});
    expect(shown()).toBe(true);
    show({ lesson: asks('timeline') });
    expect(shown()).toBe(false);
    show({ lesson: asks('logs') });
    expect(shown()).toBe(true);
  });

  test('are turned off and on by one key, also out of space-time', () => {
    const setDock = vi.spyOn(actions, 'setDock').mockImplementation((dock) => useStore.setState({ dock }));
    show({});
    press('G');
    expect(shown()).toBe(false);
    press('G');
    expect(shown()).toBe(true);
    useStore.setState({ dock: 'spaceTime' });
    expect(shown()).toBe(false);
    press('G');
    expect(shown()).toBe(true);
    expect(setDock).toHaveBeenLastCalledWith('timeline');
  });
});

test('Esc takes away one thing at a time, the presentation last', () => {
  const did: string[] = [];
  const note = (name: string, changes: Partial<State>) => () => {
    did.push(name);
    useStore.setState(changes);
  };
  vi.spyOn(actions, 'setBlank').mockImplementation(note('blank', { blank: false }));
  vi.spyOn(actions, 'openDialog').mockImplementation(note('dialog', { dialog: 'none' }));
  vi.spyOn(actions, 'setPointer').mockImplementation(note('pointer', { pointer: null }));
  vi.spyOn(actions, 'setSpotlight').mockImplementation(note('spotlight', { spotlight: false }));
  vi.spyOn(actions, 'select').mockImplementation(note('selection', { selection: { kind: 'none' } }));
  vi.spyOn(actions, 'leavePresentation').mockImplementation(note('presentation', { presenting: false }));
  show({
    blank: true,
    dialog: 'qrCode',
    pointer: 'held',
    spotlight: true,
    selection: { kind: 'server', server: 1 },
  });
  useStore.setState({ projectorWhy: true });
  for (let i = 0; i < 7; i++) closeTopLayer();
  expect(did).toEqual(['blank', 'dialog', 'pointer', 'spotlight', 'selection', 'presentation']);
});
