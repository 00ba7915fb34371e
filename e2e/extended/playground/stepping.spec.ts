import { ClusterPage } from '../../support/cluster.ts';
import { Keyboard } from '../../support/keyboard.ts';
import { expect, test } from '../../support/test.ts';

test('with the manual clock, choosing events by keyboard can produce a split vote', async ({ page }) => {
  const cluster = new ClusterPage(page);
  const keyboard = new Keyboard(page);
  await keyboard.open({ servers: 4 });
  await keyboard.moveFocusTo(cluster.button('More playback actions'));
  await keyboard.press('Enter');
  const manualClockItem = page.getByRole('menuitem', { name: /^Manual clock/ });
  await expect(manualClockItem).toBeVisible();
  await keyboard.moveFocusTo(manualClockItem, 'ArrowDown');
  await keyboard.press('Enter');
  await expect(cluster.headline).toHaveText(/^Your move/);

  await keyboard.press('Shift+Y');
  const nextEvents = page.getByRole('region', { name: 'What can happen next' });
  const choices = nextEvents.getByRole('listitem').getByRole('button');
  await expect(choices.first()).toBeVisible();
  await keyboard.moveFocusTo(choices);
  /** Finds the event in the list and runs it. */
  const choose = async (name: RegExp) => {
    const choice = nextEvents.getByRole('button', { name }).first();
    await expect(choice).toBeVisible();
    await keyboard.moveFocusTo(choice, 'ArrowDown');
    await keyboard.press('Enter');
    await expect(choice).toBeHidden();
    // The focus moves to the next event in the list.
    await expect(nextEvents.locator(':focus')).toHaveCount(1);
  };
  await choose(/S1’s election timer\. Then S1 becomes a candidate in term 1/);
  await choose(/S2’s election timer\. Then S2 becomes a candidate in term 1/);
  await choose(/RequestVote from S1 to S3\. Then S3 votes for S1/);
  await choose(/RequestVote from S2 to S4\. Then S4 votes for S2/);
  await choose(/RequestVote from S1 to S4\. Then S4 rejects S1/);
  await choose(/RequestVote from S2 to S3\. Then S3 rejects S2/);
  await choose(/RequestVote from S1 to S2\. Then S2 rejects S1/);
  await choose(/RequestVote from S2 to S1\. Then S1 rejects S2/);
  await choose(/Vote granted from S3 to S1/);
  await choose(/Vote granted from S4 to S2/);
  await expect(cluster.server(1)).toHaveAccessibleName(/candidate, term 1, 2 of 3 required votes/);
  await expect(cluster.server(2)).toHaveAccessibleName(/candidate, term 1, 2 of 3 required votes/);
  await choose(/Vote denied from S4 to S1/);
  await choose(/Vote denied from S2 to S1/);
  await choose(/Vote denied from S3 to S2/);
  await choose(/Vote denied from S1 to S2/);

  // No server can win term 1 anymore, so progress needs an election timeout.
  await keyboard.press('y');
  await keyboard.moveFocusTo(page.getByRole('button', { name: 'Why is there no leader?' }));
  await keyboard.press('Enter');
  await expect(page.getByRole('tabpanel', { name: 'Details' })).toContainText(/S1 and S2 each have 2 of the 3 votes/);
  await keyboard.press('Shift+Y');
  await keyboard.moveFocusTo(choices);
  await choose(/S1’s election timer\. Then S1 starts a new election in term 2/);
  await expect(cluster.server(1)).toHaveAccessibleName(/candidate, term 2/);
});
