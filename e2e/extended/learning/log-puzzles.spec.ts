import { ClusterPage } from '../../support/cluster.ts';
import { expectAccessible } from '../../support/axe.ts';
import { expect, test } from '../../support/test.ts';
import { findTextProblems } from '../../support/text-layout.ts';

test('keeps the most recently chosen number of servers, and typing replaces an example', async ({ page }) => {
  const cluster = new ClusterPage(page);
  await cluster.open();
  const editor = page.getByRole('main', { name: 'Log puzzles' });
  const log = (id: number) => editor.getByRole('textbox', { name: `Log of S${id} (entry terms)` });
  const logs = editor.getByRole('textbox', { name: /^Log of/ });
  const openEditorWithServers = async (servers: string) => {
    await cluster.chooseFromMore(/^New cluster/);
    const dialog = page.getByRole('dialog', { name: 'New cluster' });
    await dialog.getByRole('radio', { name: servers }).click();
    await dialog.getByRole('button', { name: 'Edit starting logs…' }).click();
  };

  await test.step('the size can be chosen in the New cluster dialog or in the editor, and the latest choice wins', async () => {
    await openEditorWithServers('3');
    await expect(logs).toHaveCount(3);
    await editor.getByRole('radio', { name: '4', exact: true }).check({ force: true });
    await editor.getByRole('button', { name: 'Empty logs' }).click();
    await expect(logs).toHaveCount(4);
    await log(1).fill('1 1');
    await page.keyboard.press('Escape');
    await expect(editor).toBeHidden();
    await page.keyboard.press('Shift+E');
    await expect(logs).toHaveCount(4);
    await page.keyboard.press('Escape');
    await openEditorWithServers('2');
    await expect(logs).toHaveCount(2);
    await expect(log(1)).toHaveValue('1 1');
  });

  await test.step('one click replaces an example log, and a second click edits part of it', async () => {
    await editor.getByRole('button', { name: 'Figure 8(c)' }).click();
    await log(1).click();
    await page.keyboard.type('1 1 2');
    await expect(log(1)).toHaveValue('1 1 2');
    await log(5).click();
    await log(5).click();
    await page.keyboard.type(' 3');
    await expect(log(5)).toHaveValue('1 3 3');
    await log(1).click();
    await page.keyboard.type(' 3');
    await expect(log(1)).toHaveValue('1 1 2 3');
  });

  await test.step('with fewer logs than servers, a notice says that the other servers vote too', async () => {
    await editor.getByRole('button', { name: 'Empty logs' }).click();
    for (const [i, terms] of ['1 1 2', '1 1 1', '1 1 2 3'].entries()) await log(i + 1).fill(terms);
    await expect(editor.getByRole('heading', { name: 'S1, S2 and S3 can win' })).toBeVisible();
    await editor.getByRole('button', { name: 'Use only 3 servers' }).click();
    await expect(editor.getByRole('heading', { name: 'S1 and S3 can win' })).toBeVisible();
  });
});

test('on a phone a puzzle fits on the screen, and a summary of typed logs links to the full analysis', async ({
  page,
}) => {
  await page.setViewportSize({ width: 390, height: 664 });
  await page.goto('./#cluster?seed=1&servers=5');
  await expect(page.getByRole('button', { name: 'Play', exact: true })).toBeVisible();
  await page.keyboard.press('Shift+E');
  const editor = page.getByRole('main', { name: 'Log puzzles' });
  const puzzleLogs = editor.getByRole('group', { name: 'Logs', exact: true });
  await expect(puzzleLogs).toBeInViewport({ ratio: 1 });
  await expect(page).toHaveURL(/#log-puzzles\?logs=1/);
  await expect(editor.getByRole('group', { name: /^Which servers can win/ })).toBeInViewport({ ratio: 1 });
  const shownLogs = await puzzleLogs.textContent();
  await expectAccessible(page);
  await editor.getByRole('button', { name: 'Check answers' }).click();
  await expect(editor.getByText(/You missed/)).toBeInViewport();
  await page.reload();
  await expect(puzzleLogs).toHaveText(shownLogs!);
  await expect(editor.getByText(/You missed/)).toBeVisible();
  await editor.getByRole('button', { name: 'Medium' }).click();
  await expect(puzzleLogs).toBeInViewport({ ratio: 1 });
  await expect(editor.getByText(/You missed/)).toBeHidden();

  await editor.getByRole('button', { name: 'Edit' }).click();
  await editor.getByRole('button', { name: 'Empty logs' }).click();
  await editor.getByRole('radio', { name: '3', exact: true }).check({ force: true });
  for (const [i, log] of ['1 1 2', '1 1 1', '1 1 2 3'].entries())
    await editor.getByRole('textbox', { name: `Log of S${i + 1} (entry terms)` }).fill(log);
  const summary = editor.getByRole('button', { name: 'S1 or S3 can win' });
  await expect(summary).toBeInViewport({ ratio: 1 });
  const answer = editor.getByRole('heading', { name: 'S1 and S3 can win an election now' });
  await expect(answer).not.toBeInViewport();
  await expectAccessible(page);
  await summary.click();
  await expect(answer).toBeInViewport({ ratio: 1 });
  await expect(summary).toBeInViewport({ ratio: 1 });
  await expect(page.getByRole('link', { name: 'Playground' })).toBeInViewport({ ratio: 1 });
});

test('typed logs are analyzed, validated and used to start a run', async ({ page }) => {
  const cluster = new ClusterPage(page);
  await cluster.open();
  await page.goto('./#cluster?seed=1&servers=5');
  await expect(cluster.server(5)).toBeVisible();
  await page.goto('./#log-puzzles/editor');
  const editor = page.getByRole('main', { name: 'Log puzzles' });
  const log = (id: number) => editor.getByRole('textbox', { name: `Log of S${id} (entry terms)` });
  const startButton = editor.getByRole('button', { name: 'Start from here' });

  await test.step('by keyboard, each keystroke is analyzed immediately and announced after a delay', async () => {
    await expect(log(1)).toBeFocused();
    await editor.getByRole('radio', { name: '3', exact: true }).check({ force: true });
    await log(1).fill('1 2');
    await log(1).press('ArrowDown');
    await expect(log(2)).toBeFocused();
    await log(2).fill('11');
    await expect(log(2)).toHaveAccessibleDescription(/^“11” is read as 2 entries/);
    await log(2).fill('112');
    await log(2).press('Enter');
    await log(3).fill('1');
    await expect(editor.getByRole('heading', { name: 'No analysis yet' })).toBeVisible();
    await log(1).fill('1 1');
    await expect(editor.getByRole('heading', { name: 'S1 and S2 can win an election now' })).toBeVisible();
    await expect(editor.getByRole('status')).toContainText('Safe: entries 1 and 2.');
    await expect(
      editor.getByText('S2 won’t vote for S1, because its own log ends in term 2 and S1’s log ends in term 1.'),
    ).toBeVisible();
    await expectAccessible(page);
  });

  await test.step('a denied vote links to its rule, and the logs are kept', async () => {
    await editor.getByRole('button', { name: 'Open rule' }).scrollIntoViewIfNeeded();
    expect(await findTextProblems(page)).toEqual([]);
    await editor.getByRole('button', { name: 'Open rule' }).click();
    await expect(editor).toBeHidden();
    await expect(cluster.tab('Settings')).toHaveAttribute('aria-selected', 'true');
    await expect(page.getByRole('button', { name: /Election restriction/, expanded: true })).toBeInViewport();
    await page.keyboard.press('Shift+E');
    await expect(log(2)).toHaveValue('112');
  });

  await test.step('an impossible log is reported in its row without resizing it, and blocks the start', async () => {
    const row = editor.getByRole('listitem', { name: 'S3' });
    const before = await row.boundingBox();
    await log(3).fill('2');
    await expect(log(3)).toHaveAccessibleDescription(
      'Term 2 would need two leaders, because its first entry is at index 3 on S2 but at index 1 on S3.',
    );
    expect(await row.boundingBox()).toEqual(before);
    await expect(startButton).toBeDisabled();
    await expectAccessible(page);
    await log(3).fill('1');
  });

  await test.step('the run starts paused with the typed logs, and can be undone', async () => {
    await editor
      .getByRole('radiogroup', { name: 'State of S1' })
      .getByRole('radio', { name: 'Down' })
      .check({ force: true });
    await startButton.click();
    await expect(editor).toBeHidden();
    await expect(cluster.state).toHaveText('The cluster has no leader');
    await expect(cluster.server(1)).toHaveAccessibleName(/down/);
    await cluster.skipUntilHeadline(/^S2 is the leader of term/);
    await cluster.button('Undo new cluster').click();
    await expect(cluster.server(5)).toBeVisible();
  });
});

test('a pasted exam table is read with its index row, and all impossible logs are marked', async ({ page }) => {
  await page.goto('./#log-puzzles/editor');
  const editor = page.getByRole('main', { name: 'Log puzzles' });
  const firstLogField = editor.getByRole('textbox', { name: 'Log of S1 (entry terms)' });
  const paste = (text: string) =>
    firstLogField.evaluate((field, data) => {
      const clipboardData = new DataTransfer();
      clipboardData.setData('text/plain', data);
      const event = new Event('paste', { bubbles: true, cancelable: true });
      field.dispatchEvent(Object.assign(event, { clipboardData }));
    }, text);

  await editor.getByRole('radio', { name: '3', exact: true }).check({ force: true });
  await paste('  7 8 9\n  2\n  2 2 3\n  2 2 4\n');
  await expectAccessible(page);
  await editor.getByRole('button', { name: 'Use as header' }).click();
  await expect(firstLogField).toBeFocused();
  await expect(editor.getByRole('heading', { name: 'S2 and S3 can win an election now' })).toBeVisible();
  await expect(editor.getByRole('textbox', { name: 'First index' })).toHaveValue('7');

  await paste('1 1 4 4 4 6\n1 1 2 2 4\n1 1 2 2 5 6\n1 1 7 7 7\n1 1 4 4 2\n1 1 1 1\n');
  await expect(editor.locator('[aria-invalid=true]')).toHaveCount(3);
  await expect(editor.getByText('Fix the problems shown for S2, S3 and S5 first.')).toBeVisible();
});
