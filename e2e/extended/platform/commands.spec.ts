import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdirSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, type Page, test } from 'playwright/test';
import { requireProgram } from '#dev/testing/programs.ts';
import type { PackagePointer } from '#formats/site-package.ts';
import { BUILD_FOLDER } from '../../support/servers/build-folder.ts';
import { freePort } from '../../support/servers/free-port.ts';
import { startStaticServer, type StaticServer } from '../../support/servers/host.ts';

// Runs the commands that the page shows with the real npx, as a visitor who has only Node would.

let folder: string;
let site: StaticServer;
let registry: StaticServer;
let server: ChildProcess | undefined;

test.skip(process.platform === 'win32', 'The test stops npx and its child as a process group.');

test.beforeEach(async () => {
  folder = mkdtempSync(join(tmpdir(), 'raftarium-'));
  mkdirSync(join(folder, 'empty'));
  site = await startStaticServer({ '/course/raft/': BUILD_FOLDER });
  // This registry has no packages. Its host name differs from the site's, because npm trusts URLs on its registry's host.
  registry = await startStaticServer({ '/': join(folder, 'registry') }, 'localhost');
});
test.afterEach(async () => {
  if (server?.exitCode === null) process.kill(-server.pid!, 'SIGKILL');
  await Promise.all([site.close(), registry.close()]);
  rmSync(folder, { recursive: true });
});

/** Starts a command in a shell, with npm's default settings and a cache of its own. */
function start(command: string): { child: ChildProcess; output: () => string } {
  const env = {
    ...Object.fromEntries(Object.entries(process.env).filter(([name]) => !/^npm_/i.test(name))),
    npm_config_userconfig: join(folder, 'npmrc'),
    npm_config_cache: join(folder, 'cache'),
    npm_config_registry: registry.url,
    npm_config_audit: 'false',
    npm_config_update_notifier: 'false',
  };
  const child = spawn(command, { shell: true, detached: true, cwd: join(folder, 'empty'), env });
  let output = '';
  for (const stream of [child.stdout, child.stderr]) stream.on('data', (data) => (output += String(data)));
  return { child, output: () => output };
}

async function run(command: string): Promise<string> {
  const { child, output } = start(command);
  await once(child, 'close');
  return output();
}

async function copyCommand(page: Page, purpose: string): Promise<string> {
  const button = page.getByRole('button', { name: `the command to ${purpose}` });
  await button.click();
  await expect(button).toHaveText('Copied');
  await expect(button).toHaveAccessibleName(/^Copied /);
  return page.evaluate(() => navigator.clipboard.readText());
}

test('the commands on Your Raft and Teach run in an empty folder, without a registry', async ({ page, context }) => {
  test.slow();
  requireProgram('python', { skip: () => test.skip() as never });
  await context.grantPermissions(['clipboard-read', 'clipboard-write']);
  const { package: name } = JSON.parse(readFileSync(join(BUILD_FOLDER, 'cli.json'), 'utf8')) as PackagePointer;
  expect(readFileSync(join(BUILD_FOLDER, 'sw.js'), 'utf8')).not.toContain(name);

  await test.step('Your Raft writes a starter file and tests it', async () => {
    await page.goto(`${site.url}index.html?from=a/b#your-raft`);
    const testCommand = await copyCommand(page, 'run the tests');
    expect(await run(await copyCommand(page, 'create a starter file'))).toContain(testCommand);
    expect(await run(testCommand)).toContain('its election timer is not running');
    const version = await run(testCommand.replace(/ test .*/, ' --version'));
    await page.goto(`${site.url}#help/about`);
    expect(version).toContain(await page.getByText(/^Raftarium \d+\.\d+\.\d+ \(build \w{10}\)$/).innerText());
  });

  await test.step('About links to the licenses of the page, the workers, the poll page and the fonts', async () => {
    const href = await page.getByRole('link', { name: /^Licenses/ }).getAttribute('href');
    const notices = await (await page.request.get(`${site.url}${href}`)).text();
    for (const library of ['react-dom', 'edn-data', 'partysocket'])
      expect(notices).toMatch(new RegExp(`^${library} \\d[^=]*Copyright`, 'm'));
    expect(notices).toContain('SIL OPEN FONT LICENSE');
  });

  await test.step('the same package draws a film', async () => {
    await page.goto(`${site.url}#your-raft`);
    const testCommand = await copyCommand(page, 'run the tests');
    await run(testCommand.replace(/ test .*/, ' render figure-8 --kind film -o film.svg'));
    expect(readFileSync(join(folder, 'empty/film.svg'), 'utf8')).toContain('<animate');
  });

  const port = await freePort();
  const classroomUrl = `http://127.0.0.1:${port}/`;
  await test.step('Teach starts a poll server', async () => {
    await page.getByRole('link', { name: 'Teach', exact: true }).click();
    await page.getByText('Run a poll server on your laptop').click();
    const { child, output } = start(`${await copyCommand(page, 'run a poll server')} --host 127.0.0.1 --port ${port}`);
    server = child;
    await expect.poll(output, { timeout: 60_000 }).toContain(`${classroomUrl}#teach`);
  });

  await test.step('a plan comes along to the poll server', async () => {
    await page
      .getByRole('button', { name: /^Customize/ })
      .first()
      .click();
    const planLink = page.getByRole('link', { name: /on the poll server$/ });
    const title = /“(.*)”/.exec(await planLink.innerText())![1]!;
    await page.getByLabel('Address of the poll server').fill(` 127.0.0.1:${port}/#teach`);
    await planLink.click();
    await expect(page.getByText(/^Poll server found/)).toBeVisible();
    await expect(page.getByRole('heading', { name: title, level: 2 })).toBeVisible();
  });

  await test.step('the poll server offers the same package at its own URL', async () => {
    await page.getByRole('link', { name: 'Your Raft', exact: true }).click();
    expect(await copyCommand(page, 'run the tests')).toContain(classroomUrl + name);
    const archive = Buffer.from(await (await fetch(classroomUrl + name)).arrayBuffer());
    expect(archive.equals(readFileSync(join(BUILD_FOLDER, name)))).toBe(true);
  });
  expect(registry.requestCount()).toBe(0);
});
