// `npm run screenshot` takes the README's screenshot by driving the built app with the keyboard.
import { buildApp } from './build/app.mjs';
import { installMissingPackages, requireSupportedNode, repositoryRoot } from './setup/install.mjs';
import { withPage } from './browser/with-page.mjs';

requireSupportedNode();
installMissingPackages();
await buildApp();
await withPage(`${repositoryRoot}/dist`, { width: 1440, height: 900 }, async (page, url) => {
  /** @param {...string} keys */
  const press = async (...keys) => {
    for (const key of keys) await page.keyboard.press(key);
  };
  const waitForHeadline = (/** @type {RegExp} */ text) => page.getByRole('heading', { level: 1, name: text }).waitFor();
  /** @param {string} value */
  const write = async (value) => {
    const dialog = page.getByRole('dialog', { name: 'Client write' });
    await press('w');
    await dialog.getByLabel('Value').fill(value);
    await press('Enter');
    await dialog.waitFor({ state: 'hidden' });
  };

  await page.goto(`${url}#cluster?seed=7&servers=5`);
  await page.getByRole('button', { name: 'Play', exact: true }).click();
  await waitForHeadline(/is the leader of term 1/);
  for (const value of ['3', '8', '5']) await write(value);
  // The shortcut 0 plays in real time.
  await press('0');
  await page.waitForTimeout(700);
  // Partition the leader and one follower from the majority, which then elects a new leader.
  // A selects the Auto speed, and L starts a partition, followed by the servers on one side.
  await press('a', 'l', '1', '2', 'Enter');
  await write('4');
  await waitForHeadline(/is the leader of term [2-9]/);
  await page.waitForTimeout(500);
  // Pause, and select the stale leader to show its state.
  await press('Space', '1');
  await page.mouse.move(0, 0);
  await page.waitForTimeout(500);
  await page.screenshot({ path: `${repositoryRoot}/docs/images/screenshot.png` });
});
console.log('Saved docs/images/screenshot.png.');
