/** @module-tag slow */
import { screen } from '@testing-library/react';
import { expect, test } from 'vitest';
import { press } from '../../testing/input.ts';
import { button, headline, openCluster, stepsPanel } from '../../testing/playground.ts';
import { renderApp, user, waitUntil } from '../../testing/render-app.tsx';

async function openWhatIf(): Promise<void> {
  await renderApp('#steps/elect%20S1', { reducedMotion: true });
  await press('f', 'End', 'Shift+P');
}

test('the actions of a paused what-if are steps that can become a task', async () => {
  await openWhatIf();
  await press('w', 'w', '1');
  for (const name of [/^More/, /^Replicate up to an entry/, /^Up to entry 2/, 'Replicate to S2'])
    await user.click(screen.getByRole('menuitem', { name }));
  await user.click(button('Crash a server'));
  await press('1', 'f');
  expect(stepsPanel()).toHaveTextContent('Crash S1');
  await user.click(screen.getByText('Make it a task'));
  expect(screen.getByRole('option', { name: 'Step 5: Crash S1' })).toBeInTheDocument();
});

test.each(['Shift+ArrowRight', 'ArrowRight'])('after a step, %s lets time run again', async (chord) => {
  await openWhatIf();
  await user.click(button('Crash a server'));
  await press('1');
  const before = headline();
  await press(chord);
  expect(headline()).not.toBe(before);
});

test('Why? follows the presented run although the Playground’s panel is closed', async () => {
  await openCluster();
  await press('y', '\\', 'f', 'Space', 'y');
  await waitUntil(() =>
    expect(screen.getAllByRole('region', { name: 'Why?' }).at(-1)).toHaveTextContent(/RequestVote/),
  );
});
