/** Drives WebKitGTK through classic WebDriver. It has no headless mode, so it runs on a virtual X display. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { expect } from 'playwright/test';
import { findOrInstall } from '#dev/testing/programs.ts';
import { freePort } from '../support/servers/free-port.ts';
import { type BrowserDriver, clickActions, typingActions, WINDOW_SIZE } from './driver.ts';

/** The key under which WebDriver returns the id of an element. */
const ELEMENT_ID = 'element-6066-11e4-a52e-4f735466cecf';
const SCRIPT_TIMEOUT_MS = 240_000;

/** Returns undefined if WebKitWebDriver or Xvfb is not installed. */
export async function launchWebKit(): Promise<BrowserDriver | undefined> {
  const driverPath = findOrInstall('webKitDriver');
  const xvfbPath = findOrInstall('xvfb');
  if (driverPath === undefined || xvfbPath === undefined) return undefined;

  // Xvfb picks a free display and prints its number once it accepts connections.
  const screen = `${WINDOW_SIZE.width}x${WINDOW_SIZE.height}x24`;
  const xvfb = spawn(xvfbPath, ['-displayfd', '1', '-screen', '0', screen, '-nolisten', 'tcp'], {
    stdio: ['ignore', 'pipe', 'ignore'],
  });
  const [display] = await once(xvfb.stdout, 'data');
  const port = await freePort();
  const driver = spawn(driverPath, [`--port=${port}`], {
    stdio: 'ignore',
    // There is no GPU, and software compositing is many times slower than none.
    env: { ...process.env, DISPLAY: `:${String(display).trim()}`, WEBKIT_DISABLE_COMPOSITING_MODE: '1' },
  });
  const stop = (): void => {
    driver.kill();
    xvfb.kill();
  };

  try {
    const server = `http://127.0.0.1:${port}`;
    await expect(() => request('GET', `${server}/status`)).toPass({ timeout: 30_000 });
    // The session starts WebKit's MiniBrowser, which has no updater, telemetry or other background traffic.
    const { sessionId } = await request<{ sessionId: string }>('POST', `${server}/session`, { capabilities: {} });
    const session = `${server}/session/${sessionId}`;
    await request('POST', `${session}/window/rect`, WINDOW_SIZE);
    // A script can exceed the default of 30 seconds on a busy machine.
    await request('POST', `${session}/timeouts`, { script: SCRIPT_TIMEOUT_MS });
    return {
      open: (url) => request('POST', `${session}/url`, { url }),
      async click(xpath) {
        const query = { using: 'xpath', value: xpath };
        const element = await request<Record<string, string>>('POST', `${session}/element`, query);
        const elementUrl = `${session}/element/${element[ELEMENT_ID]}`;
        if ((await request<string>('GET', `${elementUrl}/name`)) !== 'g')
          return request('POST', `${elementUrl}/click`, {});
        // The driver considers an SVG group not interactable, although the mouse can click it.
        const script = 'return arguments[0].getBoundingClientRect().toJSON()';
        const box = await request<DOMRect>('POST', `${session}/execute/sync`, { script, args: [element] });
        await request('POST', `${session}/actions`, { actions: clickActions(box) });
      },
      type: (text) => request('POST', `${session}/actions`, { actions: typingActions(text) }),
      evaluate: (expression) =>
        request('POST', `${session}/execute/sync`, { script: `return ${expression}`, args: [] }),
      async inNewTab(use) {
        const firstHandle = await request<string>('GET', `${session}/window`);
        const { handle } = await request<{ handle: string }>('POST', `${session}/window/new`, { type: 'tab' });
        await request('POST', `${session}/window`, { handle });
        await use();
        await request('POST', `${session}/window`, { handle: firstHandle });
      },
      close: () => request('DELETE', session).finally(stop),
    };
  } catch (error) {
    stop();
    throw error;
  }
}

async function request<Value = void>(method: string, url: string, body?: object): Promise<Value> {
  const response = await fetch(url, { method, body: body === undefined ? null : JSON.stringify(body) });
  const { value } = (await response.json()) as { value: Value };
  if (!response.ok) throw new Error(`${method} ${url} failed: ${JSON.stringify(value)}`);
  return value;
}
