import { renderToStaticMarkup } from 'react-dom/server';
import { expect, test } from 'vitest';
import { scene } from '../../../testing/scene.ts';
import { showScene } from '../../../testing/show-scene.ts';
import type { Selection, State } from '../../../store/index.ts';
import { arrangeStage } from '../layout/arrangement.ts';
import { ContextActions } from './ContextActions.tsx';

/** In which nothing is cut. */
const network = { ...scene.network, cuts: [], sides: [] };

function draw(selection: Selection, state: Partial<State> = {}, width = 1020): string {
  const shown = { ...scene, network, ...state, selection };
  showScene(shown);
  const { cuts, sides } = shown.network;
  const arrangement = arrangeStage({ width, height: 520, size: 5, cuts, sides, moved: new Map(), labelled: [] });
  const props = {
    arrangement,
    selection,
    world: shown,
    onAsk: () => undefined,
    say: () => undefined,
    onPlace: () => undefined,
  };
  return renderToStaticMarkup(<ContextActions {...props} flaws={[]} />);
}
const labels = (html: string) => [...html.matchAll(/<button[^>]*>([^<]*)/g)].map(([, label]) => label);
const follower: Selection = { kind: 'server', server: 2 };

test('a server has what can be done to it now, the shortest names first, in a toolbar of its name', () => {
  const html = draw(follower);
  expect(html).toContain('role="toolbar" aria-label="S2"');
  expect(labels(html)).toEqual([
    'Crash',
    'Pause',
    'Cut off',
    'Write here',
    'Time out now',
    'Take a snapshot',
    'Read here',
    'Can it win?',
  ]);
  const ofLeader = labels(draw({ kind: 'server', server: 1 }));
  expect(ofLeader).toContain('Hand over…');
  expect(ofLeader).not.toContain('Time out now');
});

test('a message has its own, a link too; an entry has none', () => {
  expect(labels(draw({ kind: 'message', message: scene.messages[0]!.id }))).toEqual(
    expect.arrayContaining(['Drop', 'Delay…']),
  );
  expect(labels(draw({ kind: 'link', from: 1, to: 2 }))).toContain('Cut both ways');
  expect(draw({ kind: 'entry', server: 1, index: 1, term: 1 })).toBe('');
});

test('messages that fly too fast to be pressed have none', () => {
  expect(draw({ kind: 'message', message: scene.messages[0]!.id }, { playing: true, speed: 1 })).toBe('');
  expect(labels(draw(follower, { playing: true, speed: 1 }))).toContain('Crash');
});

test('there are none while a lesson asks, in front of a class, and in a small embedded picture', () => {
  const lesson = { position: { phase: 'asking' } } as unknown as State['lesson'];
  expect(draw(follower, { lesson })).toBe('');
  expect(draw(follower, { presenting: true })).toBe('');
  expect(draw(follower, { embedded: true }, 480)).toBe('');
  expect(draw(follower, { embedded: true }, 520)).not.toBe('');
});

test('a cut has its button, which says what it heals', () => {
  const html = draw({ kind: 'none' }, { network: { ...network, cuts: [[2, 4]] } });
  expect(labels(html)).toEqual(['Heal']);
  expect(html).toContain('aria-label="Heal S2 and S4"');
});
