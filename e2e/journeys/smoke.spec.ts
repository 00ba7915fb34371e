import { expectAccessible } from '../support/axe.ts';
import { expect, test } from '../support/test.ts';

test('the page has its name and one heading, works under any path, is accessible, and refuses scripts from elsewhere', async ({
  page,
}) => {
  await page.goto('./');
  await expect(page).toHaveTitle(/Raftarium/);
  await expect(page.getByRole('heading', { level: 1 })).toHaveCount(1);
  await expectAccessible(page);

  const policy = page.locator('meta[http-equiv="Content-Security-Policy"]');
  await expect(policy).toHaveAttribute('content', /default-src 'none'/);
  // As it is served: what the running page adds to its head, it has resolved already.
  const html = await (await page.request.get('./')).text();
  const addresses = [...html.matchAll(/<(?:script|link)[^>]* (?:src|href)="([^"]*)"/g)].map(([, address]) => address);
  expect(addresses.length).toBeGreaterThan(2);
  expect(addresses.filter((address) => !address?.startsWith('./'))).toEqual([]);
});
