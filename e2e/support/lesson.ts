import { expect, type Locator, type Page } from 'playwright/test';

/** Drives the lesson player. `open` loads "The replicated log", a lesson with three kinds of question. */
export class Lesson {
  readonly page: Page;
  readonly panel: Locator;
  readonly picture: Locator;

  constructor(page: Page) {
    this.page = page;
    this.panel = page.getByRole('complementary', { name: 'Lesson' });
    this.picture = page.getByRole('group', { name: 'Picture' });
  }

  async open(step = ''): Promise<void> {
    await this.page.goto(`./#lesson/an-ordered-log${step === '' ? '' : `/${step}`}`);
    await expect(this.panel).toBeVisible();
  }

  /** Waits for a phase, such as Read, Predict or Watch, which the panel's heading names. */
  async expectPhase(phase: string): Promise<void> {
    await expect(this.panel.getByRole('heading', { level: 2, name: phase })).toBeVisible();
  }

  button(name: string): Locator {
    return this.panel.getByRole('button', { name, exact: true });
  }

  option(name: RegExp): Locator {
    return this.panel.getByRole('radio', { name });
  }

  get submit(): Locator {
    return this.button('Submit answer');
  }
}
