import { Cluster } from '../../support/cluster.ts';
import { Keyboard } from '../../support/keyboard.ts';
import { expect, test } from '../../support/test.ts';

test('a split vote by choosing events by hand, without a clock', async ({ page }) => {
  const cluster = new Cluster(page);
  const keyboard = new Keyboard(page);
  await keyboard.open({ servers: 4 });
  await keyboard.goTo(cluster.transport.getByRole('button', { name: 'More' }));
  await keyboard.press('Enter');
  const manual = page.getByRole('menuitem', { name: /^Manual clock/ });
  await expect(manual).toBeVisible();
  await keyboard.goTo(manual, 'ArrowDown');
  await keyboard.press('Enter');
  await expect(cluster.headline).toHaveText(/^Your move/);

  await keyboard.press('Shift+Y');
  const next = page.getByRole('region', { name: 'What can happen next' });
  const things = next.getByRole('listitem').getByRole('button');
  await expect(things.first()).toBeVisible();
  await keyboard.goTo(things);
  /** Finds it among all there are and takes it. */
  const choose = async (name: RegExp) => {
    const choice = next.getByRole('button', { name }).first();
    await expect(choice).toBeVisible();
    await keyboard.goTo(choice, 'ArrowDown');
    await keyboard.press('Enter');
    await expect(choice).toBeHidden();
    // The next one there is has the focus.
    await expect(next.locator(':focus')).toHaveCount(1);
  };
  await choose(/S1, election timer\. Then S1 starts term 1/);
  await choose(/S2, election timer\. Then S2 starts term 1/);
  await choose(/Vote request, S1 to S3\. Then S3 votes for S1/);
  await choose(/Vote request, S2 to S4\. Then S4 votes for S2/);
  await choose(/Vote request, S1 to S4\. Then S4 refuses S1/);
  await choose(/Vote request, S2 to S3\. Then S3 refuses S2/);
  await choose(/Vote request, S1 to S2\. Then S2 refuses S1/);
  await choose(/Vote request, S2 to S1\. Then S1 refuses S2/);
  await choose(/Vote granted, S3 to S1/);
  await choose(/Vote granted, S4 to S2/);
  await expect(cluster.server(1)).toHaveAccessibleName(/candidate, term 1, 2 of 3 votes/);
  await expect(cluster.server(2)).toHaveAccessibleName(/candidate, term 1, 2 of 3 votes/);
  await choose(/Vote refused, S4 to S1/);
  await choose(/Vote refused, S2 to S1/);
  await choose(/Vote refused, S3 to S2/);
  await choose(/Vote refused, S1 to S2/);

  // Nobody can win term 1 any more; only a timer goes on.
  await keyboard.press('y');
  await keyboard.goTo(page.getByRole('button', { name: 'Why is there no leader?' }));
  await keyboard.press('Enter');
  await expect(page.getByRole('tabpanel', { name: 'Why?' })).toContainText(/S1 and S2 each have 2 of 3 votes/);
  await keyboard.press('Shift+Y');
  await keyboard.goTo(things);
  await choose(/S1, election timer\. Then S1 starts term 2/);
  await expect(cluster.server(1)).toHaveAccessibleName(/candidate, term 2/);
});
