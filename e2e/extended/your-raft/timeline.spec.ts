import { openLog } from '../../support/log-viewer.ts';
import { expect, test } from '../../support/test.ts';

const LONG_LOG = Array.from({ length: 20 }, () => 1);
const STATE_LINES = [
  { time: 0, server: 0, term: 2, role: 'candidate', votedFor: 0, log: LONG_LOG },
  { time: 500, server: 1, term: 2, role: 'follower', votedFor: 0, log: LONG_LOG },
  { time: 600, server: 1, term: 2, role: 'follower', votedFor: 0, log: LONG_LOG },
  { time: 1000, server: 0, term: 2, role: 'leader', votedFor: 0, log: [...LONG_LOG, 2] },
].map((state) => `RAFT ${JSON.stringify(state)}`);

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
