import { expect, test } from 'vitest';
import { renderView, textOf } from '../../../testing/render-view.ts';
import { sampleState } from '../../../testing/scene.ts';
import { RunFacts } from './RunFacts.tsx';

test('shows the seed, and the majority except during joint consensus', () => {
  expect(textOf(renderView(<RunFacts />, {}))).toBe('This run Seed 4711 Majority 3 of 5');
  const current = { voters: [3, 4, 5], outgoing: [1, 2, 3], learners: [] };
  const membership = { ...sampleState.membership, current };
  expect(textOf(renderView(<RunFacts />, { membership }))).toBe('This run Seed 4711');
});
