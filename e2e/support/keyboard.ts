import { expect, type Locator, type Page } from 'playwright/test';

/** This is more than the number of tab stops on any page. */
const MAX_PRESSES = 120;

/** Drives the page like a keyboard user, who can only press keys and see what has the focus. */
export class Keyboard {
  readonly page: Page;

  constructor(page: Page) {
    this.page = page;
  }

  async press(...keys: string[]): Promise<void> {
    for (const key of keys) await this.page.keyboard.press(key);
  }

  /** Opens a paused run with reduced motion, and waits until the Play button has the focus. */
  async open({ seed = 1, servers = 5 } = {}): Promise<void> {
    await this.page.emulateMedia({ reducedMotion: 'reduce' });
    await this.page.goto(`./#cluster?seed=${seed}&servers=${servers}`);
    await expect(this.page.getByRole('button', { name: 'Play', exact: true })).toBeFocused();
  }

  /**
   * Presses `key` until an element that matches `target` has the focus. Use Tab between widgets, and arrow keys within
   * one.
   */
  async moveFocusTo(target: Locator, key = 'Tab'): Promise<void> {
    for (let presses = 0; presses < MAX_PRESSES; presses++) {
      if (await this.hasFocus(target)) return;
      await this.press(key);
    }
    await expect(target, `reached with ${key}`).toBeFocused();
  }

  async hasFocus(target: Locator): Promise<boolean> {
    return (await this.page.locator(':focus').and(target).count()) > 0;
  }
}
