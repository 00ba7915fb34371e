import { ClusterPage } from '../../support/cluster.ts';
import { Keyboard } from '../../support/keyboard.ts';
import { expect, test } from '../../support/test.ts';

test('selecting an event in the space-time diagram by keyboard selects it in every view', async ({ page }) => {
  const cluster = new ClusterPage(page);
  const keyboard = new Keyboard(page);
  await keyboard.open();
  await cluster.skipUntilHeadline(/^S\d is the leader of term 1/);
  const leader = await cluster.leaderId();
  const electionTime = await cluster.clock.innerText();
  await keyboard.press('e');
  const diagram = page.getByRole('region', { name: 'Space-time diagram' });
  const grid = diagram.getByRole('grid', { name: 'Events by server and time' });
  await keyboard.moveFocusTo(grid.locator('[tabindex="0"]'));
  const row = grid.getByRole('row').nth(leader - 1);
  await keyboard.moveFocusTo(row.locator('*'), 'ArrowDown');
  // The cells render shortly after the grid.
  await expect(row.getByRole('gridcell').nth(2)).toBeAttached();
  await keyboard.press('End');
  // Move two events back from the leader's latest event. That event is still in view and has a description.
  await keyboard.press('ArrowLeft', 'ArrowLeft');
  const focusedCell = grid.locator(':focus');
  await expect(focusedCell).toHaveText(new RegExp(`^(?!Event).*S${leader}.* At [\\d.]+ s\\.$`));
  const [, time] = / At ([\d.]+) s\.$/.exec(await focusedCell.innerText())!;
  await expect(diagram.locator('[data-causal-chain]')).toHaveCount(0);
  await keyboard.press('Enter');

  await expect(cluster.clock).toHaveText(`${time} s`);
  expect(`${time} s`).not.toBe(electionTime);
  await expect(grid.getByRole('gridcell', { selected: true })).toContainText(`${time} s`);
  // `data-causal-chain` is set while the causal chain of the selected event is highlighted and other events are dimmed.
  await expect(diagram.locator('[data-causal-chain]')).toHaveCount(1);
  await expect(cluster.headline).toHaveText(/^Space-time: /);

  await keyboard.press('y');
  const details = page.getByRole('tabpanel', { name: 'Details' });
  await expect(details.getByText(new RegExp(`^${time} s, event \\d`))).toBeVisible();
  await keyboard.press('Shift+Y');
  await expect(cluster.eventList.getByRole('row', { selected: true })).toContainText(time!);

  await keyboard.moveFocusTo(cluster.button('Back to cluster'), 'Shift+Tab');
  await keyboard.press('Enter');
  await expect(diagram).toBeHidden();
  await expect(cluster.headline).not.toHaveText(/^Space-time/);
  await expect(cluster.clock).toHaveText(`${time} s`);
  await expect(cluster.eventList.getByRole('row', { selected: true })).toContainText(time!);
});
