import type { Page } from 'playwright/test';

/** Switches the open Share dialog to its second tab. */
export const showExports = (page: Page): Promise<void> => page.getByRole('tab', { name: 'Export and embed' }).click();
