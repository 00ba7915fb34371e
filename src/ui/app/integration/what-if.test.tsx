/** @module-tag slow */
import { screen } from '@testing-library/react';
import { expect, test } from 'vitest';
import { press } from '#ui/testing/input.ts';
import { button, headline, openCluster, stepsPanel } from '#ui/testing/playground.ts';
import { renderApp, user, waitUntil } from '#ui/testing/render-app.tsx';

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

test.each([
  ['Stop as a candidate', 'S2 is a candidate in term 2'],
  ['Ask everyone', 'S2 wins term 2'],
])('after one of four voters is chosen, %s decides whether the others are asked', async (name, result) => {
  await openWhatIf();
  await press('2');
  for (const item of [/^Choose voters/, /^S3\b/, name]) await user.click(screen.getByRole('menuitem', { name: item }));
  await press('f');
  expect(stepsPanel()).toHaveTextContent(result);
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

test('a what-if uses the story’s names, and leaves a value that looks like a server alone', async () => {
  const lines = ['servers: A B C', 'elect A', 'write x=S9', 'replicate to B: A and B store it.'];
  await renderApp(`#steps/${lines.map(encodeURIComponent).join('/')}`, { reducedMotion: true });
  await press('f', 'Shift+P', '1');
  expect(screen.getByRole('menuitem', { name: 'Replicate to C' })).toBeInTheDocument();
  expect(screen.getByRole('main').textContent).not.toMatch(/S[1-3]/);
  await press('Escape', 'f');
  expect(stepsPanel()).toHaveTextContent(/Elect A.*x=S9/);
});
