import { expect, type Locator, type Page } from 'playwright/test';

/** Where a lesson stands and waits for the clicker; elsewhere it goes on by itself. */
type Waits = 'reading' | 'asking' | 'observing' | 'explaining' | 'ended';
const WAITS = /^(reading|asking|observing|explaining|ended)$/;

interface Small {
  readonly text: string;
  readonly px: number;
}

/** The page in front of a class. */
export class Presentation {
  readonly page: Page;
  readonly whole: Locator;
  readonly reveal: Locator;
  readonly back: Locator;
  /** It says what it does. */
  readonly next: Locator;
  /** What came of a question. */
  readonly chart: Locator;

  constructor(page: Page) {
    this.page = page;
    this.whole = page.locator('[data-presentation]');
    this.reveal = this.whole.getByRole('complementary').getByRole('button', { name: 'Reveal' });
    this.back = this.button('Back');
    this.next = this.whole.getByRole('navigation').getByRole('button').last();
    this.chart = this.whole.getByRole('list', { name: 'Votes for each answer' });
  }

  button(name: string | RegExp): Locator {
    return this.whole.getByRole('button', { name });
  }

  async present(): Promise<void> {
    // A dialog that closes still takes the keys.
    await expect(this.page.getByRole('dialog')).toHaveCount(0);
    await this.page.keyboard.press('F');
    await expect(this.button(/^Show QR/)).toBeVisible();
  }

  /** A step of a lesson, in the presentation. */
  async presentLesson(step: string): Promise<void> {
    await this.page.goto(`./#lesson/${step}`);
    await expect(this.page.getByRole('button', { name: 'Exit lesson' })).toBeVisible();
    await this.present();
  }

  /** Goes on in a lesson until it waits for that. Each press is given where it waits, and has led on before the next. */
  async goOnTo(wanted: Waits, press = () => this.page.keyboard.press('PageDown')): Promise<void> {
    const phase = () => this.whole.getAttribute('data-lesson');
    const moment = async () => `${await phase()} at ${this.page.url()}`;
    for (let pressed = 0; pressed < 20; pressed++) {
      await expect(this.whole).toHaveAttribute('data-lesson', WAITS);
      if ((await phase()) === wanted) return;
      // A question that has only just come waits until it can have been read.
      await expect(this.next).toBeEnabled();
      const before = await moment();
      await press();
      await expect.poll(moment, { intervals: [20, 50] }).not.toBe(before);
    }
    await expect(this.whole).toHaveAttribute('data-lesson', wanted);
  }

  /** Texts that the last row cannot read: under 26 px on the screen; numbers in bullets, messages and tokens under 24. */
  async tooSmall(): Promise<Small[]> {
    return this.page.evaluate(() => {
      const found: Small[] = [];
      const walker = document.createTreeWalker(document.querySelector('[data-presentation]')!, NodeFilter.SHOW_TEXT);
      for (let node = walker.nextNode(); node; node = walker.nextNode()) {
        const element = node.parentElement!;
        const range = document.createRange();
        range.selectNodeContents(node);
        const seen = element.checkVisibility({ opacityProperty: true, visibilityProperty: true });
        if (!node.textContent?.trim() || !seen || range.getBoundingClientRect().width === 0) continue;
        if (element.closest('.visually-hidden')) continue;
        const size = parseFloat(getComputedStyle(element).fontSize);
        const drawn = element instanceof SVGGraphicsElement ? element.getScreenCTM() : null;
        const box = element.closest<HTMLElement>('div, header, main, aside, section, p, li')!;
        const scale = drawn ? Math.hypot(drawn.a, drawn.b) : box.getBoundingClientRect().width / box.offsetWidth;
        const isGlyph = drawn !== null && /^\+?\d+$/.test(node.textContent.trim());
        if (size * scale < (isGlyph ? 24 : 25.99)) found.push({ text: node.textContent.trim(), px: size * scale });
      }
      return found;
    });
  }
}
