/**
 * Drives the system's Firefox through WebDriver BiDi. Playwright can't drive Firefox ESR, and Puppeteer would add dozens
 * of packages for these few commands.
 */
import { spawn } from 'node:child_process';
import { on, once } from 'node:events';
import { mkdtempSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'playwright/test';
import { WebSocket } from 'ws';
import { findOrInstall } from '#dev/testing/programs.ts';
import { freePort } from '../support/servers/free-port.ts';
import { type BrowserDriver, clickActions, typingActions, WINDOW_SIZE } from './driver.ts';

/** Remote control turns off updates and telemetry. These turn off the rest; the page is served from an IP address. */
const NO_BACKGROUND_TRAFFIC = `
  user_pref("network.dns.disabled", true);
  user_pref("network.trr.mode", 5);
  user_pref("network.captive-portal-service.enabled", false);
  user_pref("network.connectivity-service.enabled", false);
  user_pref("dom.push.connection.enabled", false);
`;

type Send = <Result = void>(method: string, params: object) => Promise<Result>;
type Evaluation = { result: { value: string } } | { exceptionDetails: { text: string } };

/** Returns undefined if Firefox is not installed. */
export async function launchFirefox(): Promise<BrowserDriver | undefined> {
  const path = findOrInstall('firefox');
  if (path === undefined) return undefined;

  const profile = mkdtempSync(test.info().outputPath('profile'));
  writeFileSync(join(profile, 'user.js'), NO_BACKGROUND_TRAFFIC);
  const port = await freePort();
  const args = ['--headless', '--profile', profile, `--remote-debugging-port=${port}`, 'about:blank'];
  const firefox = spawn(path, args, { stdio: 'ignore' });
  // If the launch fails or the test times out, `close` may never be called.
  process.once('exit', () => firefox.kill());

  const send = await connect(port);
  await send('session.new', { capabilities: {} });
  async function openTab(): Promise<string> {
    const tab = await send<{ context: string }>('browsingContext.create', { type: 'tab' });
    await send('browsingContext.setViewport', { context: tab.context, viewport: WINDOW_SIZE });
    return tab.context;
  }
  let context = await openTab();

  async function evaluate(expression: string): Promise<string> {
    const reply = await send<Evaluation>('script.evaluate', { expression, target: { context }, awaitPromise: true });
    if ('result' in reply) return reply.result.value;
    throw new Error(`${expression} threw ${reply.exceptionDetails.text}`);
  }
  return {
    open: (url) => send('browsingContext.navigate', { context, url, wait: 'complete' }),
    async click(xpath) {
      const box = await evaluate(`{
        const element = document.evaluate(${JSON.stringify(xpath)}, document).iterateNext();
        element.scrollIntoView({ block: 'nearest', behavior: 'instant' });
        JSON.stringify(element.getBoundingClientRect());
      }`);
      await send('input.performActions', { context, actions: clickActions(JSON.parse(box) as DOMRect) });
    },
    type: (text) => send('input.performActions', { context, actions: typingActions(text) }),
    evaluate,
    async inNewTab(use) {
      const firstContext = context;
      context = await openTab();
      await use();
      context = firstContext;
      await send('browsingContext.activate', { context });
    },
    close: async () => void firefox.kill(),
  };
}

/** Waits until Firefox listens on the port. */
async function connect(port: number): Promise<Send> {
  let socket: WebSocket;
  await expect(async () => {
    socket = new WebSocket(`ws://127.0.0.1:${port}/session`);
    await once(socket, 'open');
  }).toPass({ timeout: 60_000 });
  let commandCount = 0;
  return async (method, params) => {
    const id = ++commandCount;
    socket.send(JSON.stringify({ id, method, params }));
    for await (const [data] of on(socket, 'message', { signal: AbortSignal.timeout(60_000) })) {
      const reply = JSON.parse(String(data));
      if (reply.id !== id) continue;
      if (reply.type === 'error') throw new Error(`${method} failed: ${reply.error}: ${reply.message}`);
      return reply.result;
    }
  };
}
