import { type BrowserContext, expect, test as base } from 'playwright/test';

export { expect };

/**
 * Playwright's `test`, extended so that a console error, an uncaught exception or a request to another origin fails the
 * test.
 */
export const test = base.extend<{ pageErrors: string[]; showsBuiltFirstSlide: boolean; hideBuiltFirstSlide: null }>({
  // The slide looks like the reader, but keeps only one click. A test would start on it, before the app has loaded.
  showsBuiltFirstSlide: [false, { option: true }],
  hideBuiltFirstSlide: [
    async ({ context, showsBuiltFirstSlide }, use) => {
      if (!showsBuiltFirstSlide)
        await context.addInitScript(() => Reflect.defineProperty(window, 'firstSlide', { set() {} }));
      await use(null);
    },
    { auto: true },
  ],
  pageErrors: [
    async ({ context, baseURL }, use) => {
      const pageErrors: string[] = [];
      const siteOrigin = new URL(baseURL ?? '').origin;
      context.on('console', (message) => {
        if (message.type() === 'error') pageErrors.push(`console error: ${message.text()} (${message.location().url})`);
      });
      context.on('weberror', (error) => pageErrors.push(`uncaught: ${error.error().stack ?? error.error().message}`));
      context.on('request', (request) => {
        const { origin, protocol } = new URL(request.url());
        if (protocol.startsWith('http') && origin !== siteOrigin)
          pageErrors.push(`request to another origin: ${request.url()}`);
      });
      await use(pageErrors);
      expect(pageErrors).toEqual([]);
    },
    { auto: true },
  ],
});

/**
 * Returns a `test` whose tests continue on the page that the previous one left open. It suits sweeps, which move on by
 * changing the hash, because loading the app takes longer than checking a screen.
 */
export function createTestWithSharedPage(): typeof test {
  let sharedContext: BrowserContext | undefined;
  test.afterAll(async () => {
    await sharedContext?.close();
    sharedContext = undefined;
  });
  return test.extend({
    context: async ({ browser }, use) => use((sharedContext ??= await browser.newContext())),
    page: async ({ context }, use) => use(context.pages()[0] ?? (await context.newPage())),
  });
}
