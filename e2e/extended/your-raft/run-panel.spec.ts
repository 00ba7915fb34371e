import type { Page } from 'playwright/test';
import { runSuites } from '../../../src/test-harness/index.ts';
import { createFigure2Cluster } from '../../../src/test-harness/testing/figure-2-server.ts';
import { expectAccessible } from '../../support/axe.ts';
import { expect, test } from '../../support/test.ts';
import { findTextProblems } from '../../support/text-layout.ts';

const LONG_LOG = Array.from({ length: 20 }, () => 1);
const STATE_LINES = [
  { time: 0, server: 0, term: 2, role: 'candidate', votedFor: 0, log: LONG_LOG },
  { time: 500, server: 1, term: 2, role: 'follower', votedFor: 0, log: LONG_LOG },
  { time: 600, server: 1, term: 2, role: 'follower', votedFor: 0, log: LONG_LOG },
  { time: 1000, server: 0, term: 2, role: 'leader', votedFor: 0, log: [...LONG_LOG, 2] },
].map((state) => `RAFT ${JSON.stringify(state)}`);

async function openLog(page: Page, text: string) {
  await page.goto('./#your-raft');
  await page
    .getByLabel('Log files')
    .setInputFiles({ name: 'a.log', mimeType: 'text/plain', buffer: Buffer.from(text) });
  return page.getByRole('region', { name: 'Run', exact: true });
}

test('the timeline selects events and shows the state and the source line of each', async ({ page }) => {
  const panel = await openLog(page, STATE_LINES.join('\n'));
  const timeline = panel.getByRole('slider');
  const expectLine = (line: number) =>
    expect(panel.getByRole('heading', { name: new RegExp(`at line ${line}$`) })).toBeVisible();

  await test.step('a click selects an event', async () => {
    await timeline.getByText('votes for S0').click();
    await expectLine(2);
    await expect(panel.getByRole('group', { name: 'Source line' })).toHaveText(STATE_LINES[1]!);
  });

  await test.step('the keyboard steps and zooms, and the timeline follows the selection', async () => {
    await timeline.press('ArrowRight');
    await expectLine(3);
    await timeline.press('+');
    await expect(timeline.getByText('0.0 s')).toBeHidden();
    await timeline.press('Home');
    await expect(timeline.getByText(/^0\.0+ s$/)).toBeVisible();
  });

  await test.step('playback can skip routine events, and stops at the end', async () => {
    await panel.getByRole('checkbox', { name: 'Skip routine events' }).check();
    await panel.getByRole('button', { name: 'Play' }).click();
    await expect(panel).toContainText('1.000 s, line 4: S0 becomes leader in term 2');
    await expect(panel.getByRole('button', { name: 'Play' })).toBeVisible();
    await panel.getByRole('button', { name: 'Previous' }).click();
    await expectLine(2);
  });

  await test.step('a long log has pages, and the table can show the votes', async () => {
    await expect(panel.getByRole('columnheader').last()).toHaveText('20');
    await panel.getByRole('button', { name: 'Earlier entries' }).click();
    await expect(panel.getByRole('columnheader').last()).toHaveText('12');
    await panel.getByRole('combobox').selectOption('State');
    await expect(panel.getByRole('row').last()).toHaveAccessibleName('S1 follower 2 S0');
  });
});

test('a recording shows each RPC, and leads from its reply to its request', async ({ page }) => {
  const { recording } = runSuites(createFigure2Cluster('votesTwice'), { suites: ['election'] })!;
  const panel = await openLog(page, recording);
  const rpc = panel.getByRole('region', { name: 'RPC' });
  await expect(rpc).toContainText(/RequestVote from S\d to S\d.*Arguments.*lastLogTerm.*Results.*voteGranted/);
  const send = rpc.getByRole('button', { name: /^Sent at line/ }).first();
  const fields = await rpc.getByRole('definition').allTextContents();
  await send.click();
  await expect(send).toHaveAttribute('aria-current', 'true');
  await expect(send).toBeFocused();
  await expect(rpc.getByRole('definition')).toHaveText(fields);
  await expectAccessible(page);
  expect(await findTextProblems(page)).toEqual([]);
});
