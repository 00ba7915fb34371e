/** Finds a working Chromium for the browser tests and benchmarks, and installs one if necessary. */
import { spawnSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { repositoryRoot } from '../setup/install.ts';
import { findOnPath, installDebianPackages, waitForDebianPackages } from './system-programs.ts';

/**
 * The environment variable with the path of the browser to use. The browser tests also read the chosen path from it.
 */
export const CHROMIUM_VARIABLE = 'RAFTARIUM_BROWSER';

/** Turns off background traffic and name resolution, so a page that needs the network fails instead of using it. */
export const CHROMIUM_ARGUMENTS = [
  // Containers limit /dev/shm to 64 MB, which is too little for Chromium.
  '--disable-dev-shm-usage',
  '--disable-background-networking',
  '--disable-component-update',
  '--no-pings',
  '--host-resolver-rules=MAP * ~NOTFOUND, EXCLUDE 127.0.0.1, EXCLUDE localhost, EXCLUDE [::1]',
];

const FONTS_PACKAGE = 'fonts-liberation';

/** The shell is half the download of the whole browser and runs the tests faster. Older Debian releases lack it. */
export const CHROMIUM_PACKAGES = ['chromium-headless-shell', FONTS_PACKAGE];

/** Downloads the whole browser, because Playwright doesn't tell the path of its headless shell. */
export const PLAYWRIGHT_INSTALL_COMMAND = 'npx playwright install --no-shell chromium';

/** The ways to install Chromium, in the order in which they are tried. */
const INSTALLERS = [
  () => installDebianPackages(CHROMIUM_PACKAGES),
  () => installDebianPackages(['chromium', FONTS_PACKAGE]),
  () => spawnSync(PLAYWRIGHT_INSTALL_COMMAND, { cwd: repositoryRoot, shell: true, stdio: 'inherit' }),
];

/**
 * Returns the path of a Chromium that launches, installing one if necessary. Throws with instructions if that fails.
 */
export async function ensureChromium(): Promise<string> {
  const configuredPath = process.env[CHROMIUM_VARIABLE];
  if (configuredPath) {
    if (await canLaunch(configuredPath)) return configuredPath;
    throw new Error(
      `${CHROMIUM_VARIABLE} is set to '${configuredPath}', but that program could not be launched as Chromium.`,
    );
  }
  // A browser can launch before its fonts are installed.
  waitForDebianPackages();
  const existingPath = await findBrowser();
  if (existingPath) return existingPath;
  for (const install of INSTALLERS) {
    install();
    const installedPath = await findBrowser();
    if (installedPath) return installedPath;
  }
  throw new Error(
    'Could not find or install a working Chromium. Install Chrome, Edge or Chromium, ' +
      `or set ${CHROMIUM_VARIABLE} to the path of such a browser, then try again.`,
  );
}

export const hasSystemChromium = (): boolean =>
  Boolean(process.env[CHROMIUM_VARIABLE]) || systemBrowsers().some(existsSync);

async function findBrowser() {
  const { chromium } = await import('playwright');
  for (const path of [chromium.executablePath(), ...systemBrowsers()]) {
    if (existsSync(path) && (await canLaunch(path))) return path;
  }
  return undefined;
}

/**
 * Tries to launch the browser. That the file exists is not enough: Ubuntu's `chromium` is a stub for a snap package.
 */
async function canLaunch(executablePath: string) {
  try {
    const { chromium } = await import('playwright');
    const browser = await chromium.launch({ executablePath, args: CHROMIUM_ARGUMENTS, timeout: 30_000 });
    await browser.close();
    return true;
  } catch {
    return false;
  }
}

function systemBrowsers() {
  if (process.platform === 'darwin') {
    return ['Google Chrome', 'Chromium', 'Microsoft Edge'].map(
      (app) => `/Applications/${app}.app/Contents/MacOS/${app}`,
    );
  }
  if (process.platform === 'win32') {
    const folders = [process.env['ProgramFiles'], process.env['ProgramFiles(x86)'], process.env['LOCALAPPDATA']];
    const programs = ['Google\\Chrome\\Application\\chrome.exe', 'Microsoft\\Edge\\Application\\msedge.exe'];
    return folders.flatMap((folder) => (folder ? programs.map((program) => join(folder, program)) : []));
  }
  const names = [
    'chromium-headless-shell',
    'chromium',
    'chromium-browser',
    'google-chrome',
    'google-chrome-stable',
    'microsoft-edge',
  ];
  return findOnPath(names);
}
