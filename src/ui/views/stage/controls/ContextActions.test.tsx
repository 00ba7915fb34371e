import { screen, within } from '@testing-library/react';
import { expect, test } from 'vitest';
import { sampleState } from '../../../testing/scene.ts';
import { renderView } from '../../../testing/render-view.ts';
import type { Selection, State } from '../../../store/index.ts';
import { layOutStage } from '../layout/arrangement.ts';
import { ContextActions } from './ContextActions.tsx';

/** A network with no cut links. */
const network = { ...sampleState.network, cuts: [], sides: [] };

function draw(selection: Selection, state: Partial<State> = {}, width = 1020): HTMLElement {
  const sceneState = { ...sampleState, network, ...state, selection };
  const { cuts, sides } = sceneState.network;
  const stageLayout = layOutStage({
    width,
    height: 520,
    size: 5,
    cuts,
    sides,
    draggedPositions: new Map(),
    labeledServers: [],
  });
  const props = {
    stageLayout,
    selection,
    context: sceneState,
    onPrompt: () => undefined,
    showError: () => undefined,
    onPlace: () => undefined,
  };
  return renderView(<ContextActions {...props} linkFaults={[]} />, sceneState);
}
/** The text of each button, without the shortcut key after it. */
const labels = (view: HTMLElement) =>
  within(view)
    .getAllByRole('button')
    .map(({ firstChild }) => firstChild?.textContent);
const follower: Selection = { kind: 'server', server: 2 };

test('shows a server’s available actions in a toolbar named after it, shortest labels first', () => {
  const view = draw(follower);
  expect(screen.getByRole('toolbar', { name: 'S2' })).toBeVisible();
  expect(labels(view)).toEqual([
    'Crash',
    'Pause',
    'Isolate',
    'Time out',
    'Write here',
    'Take a snapshot',
    'Read here',
    'Can it be elected?',
  ]);
  const leaderLabels = labels(draw({ kind: 'server', server: 1 }));
  expect(leaderLabels).toContain('Transfer leadership…');
  expect(leaderLabels).not.toContain('Time out');
});

test('shows actions for a message and a link, but not for an entry', () => {
  expect(labels(draw({ kind: 'message', message: sampleState.messagesInFlight[0]!.id }))).toEqual(
    expect.arrayContaining(['Drop', 'Delay…']),
  );
  expect(labels(draw({ kind: 'link', from: 1, to: 2 }))).toContain('Cut both directions');
  expect(draw({ kind: 'entry', server: 1, index: 1, term: 1 })).toBeEmptyDOMElement();
});

test('hides a message’s actions when playback is too fast to click them', () => {
  expect(
    draw({ kind: 'message', message: sampleState.messagesInFlight[0]!.id }, { playing: true, speed: 1 }),
  ).toBeEmptyDOMElement();
  expect(labels(draw(follower, { playing: true, speed: 1 }))).toContain('Crash');
});

test('hides all actions during a lesson question, in a presentation and in a small embed', () => {
  const lesson = { position: { phase: 'asking' } } as unknown as State['lesson'];
  expect(draw(follower, { lesson })).toBeEmptyDOMElement();
  expect(draw(follower, { presenting: true })).toBeEmptyDOMElement();
  expect(draw(follower, { embedded: true }, 480)).toBeEmptyDOMElement();
  expect(draw(follower, { embedded: true }, 520)).not.toBeEmptyDOMElement();
});

test('shows a Heal button for a cut link, with the link in its accessible name', () => {
  const view = draw({ kind: 'none' }, { network: { ...network, cuts: [[2, 4]] } });
  expect(labels(view)).toEqual(['Heal']);
  expect(screen.getByRole('button')).toHaveAccessibleName('Heal the link between S2 and S4');
});
