import { expect, test as base } from 'playwright/test';

export { expect };

/**
 * Playwright's `test`, extended so that a console error, an uncaught exception or a request to another origin fails the
 * test.
 */
export const test = base.extend<{ pageErrors: string[] }>({
  pageErrors: [
    async ({ context, baseURL }, use) => {
      const pageErrors: string[] = [];
      const siteOrigin = new URL(baseURL ?? '').origin;
      context.on('console', (message) => {
        if (message.type() === 'error') pageErrors.push(`console error: ${message.text()}`);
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
