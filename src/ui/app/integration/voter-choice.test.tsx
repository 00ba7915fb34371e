/** @module-tag slow */
import { screen } from '@testing-library/react';
import { expect, test } from 'vitest';
import { press, pressOn } from '#ui/testing/input.ts';
import { button, clusterState, openCluster, queryButton, region, switchMode } from '#ui/testing/playground.ts';
import { settle, user } from '#ui/testing/render-app.tsx';
import { textOf } from '#ui/testing/render-view.ts';
import { givePictureSize } from '#ui/testing/picture-size.ts';

/** The list follows the picture by one frame. */
async function stepList(): Promise<string> {
  await settle();
  return textOf(screen.getByRole('list', { name: 'Steps' }));
}

const ask = (server: number): Promise<void> => user.click(button(new RegExp(`^Ask S${server}\\b`)));

async function choose(server: number, action: RegExp): Promise<void> {
  await user.click(button(new RegExp(`^S${server}\\b`)));
  await user.click(screen.getByRole('menuitem', { name: action }));
}

async function openSteps(): Promise<void> {
  givePictureSize();
  await openCluster({ reducedMotion: true });
  await switchMode('Step by step');
}

test('asking voters records nothing until the choice ends, and a majority ends it', async () => {
  await openSteps();
  await choose(5, /^Crash/);
  const listBefore = await stepList();
  await choose(1, /^Choose voters/);
  expect(queryButton(/^Ask S5/)).toBeNull();
  await ask(2);
  expect(screen.getByRole('heading', { level: 1 }).parentElement).toHaveTextContent('One more vote');
  await user.click(button('Cancel', region('Step controls')));
  expect(await stepList()).toBe(listBefore);

  await choose(1, /^Choose voters/);
  await ask(2);
  await user.click(button(/^Don’t ask S2/));
  await ask(3);
  expect(await stepList()).toBe(listBefore);
  await ask(4);
  expect(clusterState()).toMatch(/^S1 is the leader/);
  expect(await stepList()).toMatch(/2 .*Elect S1.*S3 and S4/);
});

test('a voter says why it would deny, and the user can stop with a candidate', async () => {
  await openSteps();
  await choose(1, /^Elect S1/);
  await user.click(button('Client write'));
  await choose(2, /^Choose voters/);
  expect(button(/^Ask S1\b/)).toHaveAccessibleDescription(/Would deny.*log/i);
  expect(button(/^Ask S3\b/)).toHaveAccessibleDescription(/Would vote/);
  await ask(3);
  await user.click(button('Stop as a candidate'));
  expect(button('Client write')).toBeVisible();
  expect(await stepList()).toMatch(/S2 is a candidate in term 2/);
});

test('the logs mark each commitIndex, reach their first entry, and open its details', async () => {
  await openSteps();
  await choose(1, /^Elect S1/);
  await press(...'w'.repeat(20), 'Shift+R');
  expect(screen.getByLabelText('S1’s commitIndex is 21')).toBeVisible();
  expect(screen.queryByLabelText('S2’s commitIndex is 21')).toBeNull();
  expect(queryButton(/^S2, entry 1,/)).toBeNull();
  // The column that stands for the later entries leaves less room, so the first page ends short of entry 1.
  await user.click(button('Earlier entries'));
  await user.click(button('Earlier entries'));
  expect(button('Earlier entries')).toHaveAttribute('aria-disabled', 'true');
  expect(screen.getByLabelText('S2’s commitIndex is 0')).toBeVisible();
  await user.click(button(/^S2, entry 1,/));
  expect(screen.getByRole('heading', { name: /^Entry 1\b/ })).toBeVisible();
});

test('an arrow key leads from a tool to the servers', async () => {
  await openSteps();
  await pressOn(button('Crash a server'), 'Enter');
  await press('ArrowRight', 'Enter');
  expect(await stepList()).toMatch(/Crash S1/);
});
