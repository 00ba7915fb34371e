import { expect, type Locator, type Page } from 'playwright/test';

/** The panels beside the picture. */
export const PANELS = ['Why?', 'Events', 'Rules', 'Inspect', 'Safety', 'Network', 'Teach'] as const;
type PanelName = (typeof PANELS)[number];

/** The page as a person sees it: found by roles and names alone. */
export class Cluster {
  readonly page: Page;
  /** The one sentence of the sign. */
  readonly headline: Locator;
  readonly clock: Locator;
  readonly speed: Locator;
  readonly transport: Locator;

  constructor(page: Page) {
    this.page = page;
    this.headline = page.getByRole('heading', { level: 1 });
    this.transport = page.getByRole('region', { name: 'Playback controls' });
    this.clock = this.transport.getByText(/^\d+\.\d{3} s$/);
    this.speed = this.transport.getByRole('combobox', { name: 'Speed' });
  }

  /** Opens a run that is the same every time, paused before its first event, as every link does. */
  async open({ seed = 1, servers = 5 } = {}): Promise<void> {
    await this.page.goto(`./#cluster?seed=${seed}&servers=${servers}`);
    await expect(this.button('Play')).toBeVisible();
    await expect(this.clock).toHaveText('0.000 s');
  }

  button(name: string | RegExp): Locator {
    return this.page.getByRole('button', { name, exact: typeof name === 'string' });
  }

  server(id: number): Locator {
    return this.page.getByRole('button', { name: new RegExp(`^S${id}, `) }).first();
  }

  async pause(): Promise<void> {
    const pause = this.button('Pause');
    await expect(pause.or(this.button('Play'))).toBeVisible();
    // It may pause by itself meanwhile.
    await expect(async () => {
      if (await pause.isVisible()) await pause.click({ timeout: 1000 });
      await expect(this.button('Play')).toBeVisible({ timeout: 1000 });
    }).toPass();
  }

  /** What is said of every server, in one string. */
  async states(): Promise<string> {
    const names = await this.page
      .getByRole('group', { name: 'Servers and messages' })
      .getByRole('button', { name: /^S\d+, / })
      .evaluateAll((buttons) => buttons.map((button) => button.getAttribute('aria-label')));
    expect(names, 'servers are in sight').not.toEqual([]);
    return names.join('\n');
  }

  /** Events taken so far, as the safety strip says. */
  async events(): Promise<number> {
    const text = await this.page.getByText(/^[\d,]+ events? checked$/).innerText();
    return Number(text.replace(/\D/g, ''));
  }

  /** Presses a key that leads through time until `wanted` holds, and waits each time until it has led there. */
  async travel(key: string, wanted: () => Promise<boolean>): Promise<void> {
    const moment = async () => `${await this.events()} at ${await this.clock.innerText()}`;
    for (let pressed = 0; pressed < 120 && !(await wanted()); pressed++) {
      const before = await moment();
      await this.page.keyboard.press(key);
      await expect.poll(moment, { intervals: [5, 10, 20, 50] }).not.toBe(before);
    }
    expect(await wanted(), `after ${key}`).toBe(true);
  }

  async step(times = 1): Promise<void> {
    for (let i = 0; i < times; i++) {
      const before = await this.events();
      await this.button('Step forward one event').click();
      await expect.poll(() => this.events(), { intervals: [5, 10, 20, 50] }).toBe(before + 1);
    }
  }

  /** Goes from key event to key event until the sign says so. */
  async goUntil(sign: RegExp): Promise<void> {
    await this.travel('Shift+ArrowRight', async () => sign.test(await this.headline.innerText()));
    // The event that was gone to is selected.
    await this.page.keyboard.press('Escape');
  }

  /** Plays until the sign says so, and stops there. */
  async playUntil(sign: RegExp): Promise<void> {
    await this.button('Play').click();
    await expect(this.headline).toHaveText(sign);
    await this.pause();
  }

  /** Who leads, as the sign says. */
  async leader(): Promise<number> {
    const [, id] = /^S(\d+) is the leader/.exec(await this.headline.innerText()) ?? [];
    expect(id, 'the sign names a leader').toBeDefined();
    return Number(id);
  }

  /** "last log index 3, commitIndex 2", as the name of the server says. */
  async log(id: number): Promise<string> {
    const name = (await this.server(id).getAttribute('aria-label')) ?? '';
    return /(last log index|empty log).*$/.exec(name)?.[0] ?? '';
  }

  /** Both have the same log and know the same of it to be committed. */
  async agree(a: number, b: number): Promise<boolean> {
    const [one, other] = [await this.log(a), await this.log(b)];
    return one !== '' && one === other;
  }

  async middle(id: number): Promise<{ x: number; y: number }> {
    const box = await this.server(id).boundingBox();
    if (!box) throw new Error(`S${id} is not on the stage`);
    return { x: box.x + box.width / 2, y: box.y + box.height / 2 };
  }

  async tap(id: number): Promise<void> {
    const { x, y } = await this.middle(id);
    await this.page.touchscreen.tap(x, y);
  }

  /** A finger that stays until the menu is there. */
  async longPress(id: number): Promise<void> {
    const { x, y } = await this.middle(id);
    const client = await this.page.context().newCDPSession(this.page);
    await client.send('Input.dispatchTouchEvent', { type: 'touchStart', touchPoints: [{ x, y }] });
    await expect(this.page.getByRole('menu')).toBeVisible();
    await client.send('Input.dispatchTouchEvent', { type: 'touchEnd', touchPoints: [] });
  }

  /** Something of a server's context menu. */
  async choose(id: number, item: string): Promise<void> {
    await this.server(id).click({ button: 'right' });
    // A server that is down offers several restarts.
    await this.page.getByRole('menuitem', { name: new RegExp(`^${item}( [A-Z])?$`) }).click();
  }

  /** Something of the menu that the transport keeps for what is rarely wanted. */
  async more(item: string | RegExp): Promise<void> {
    await this.transport.getByRole('button', { name: 'More', exact: true }).click();
    await this.page.getByRole('menuitem', { name: item }).click();
  }

  /** One of the other ways through time. */
  async way(item: string): Promise<void> {
    await this.button('More ways to navigate').click();
    await this.page.getByRole('menuitem', { name: item }).click();
  }

  tab(name: PanelName): Locator {
    return this.page.getByRole('tab', { name });
  }

  /** Opens a panel and waits for what it shows: in an empty one nothing is wrong. */
  async openPanel(name: PanelName): Promise<void> {
    await this.tab(name).click();
    const content = this.page.getByRole('tabpanel', { name }).locator('li, dt, tr, input, [role=row], section button');
    await expect(content.filter({ visible: true }).first()).toBeVisible();
  }

  get eventList(): Locator {
    return this.page.getByRole('tabpanel', { name: 'Events' });
  }
}
