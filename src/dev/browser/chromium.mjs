// Finds a Chromium that starts, and installs one where it can. Used by the browser tests and the benchmark.
import { spawnSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { root } from '../setup/install.mjs';
import { findOnPath, installDebianPackages } from './system-programs.mjs';

/** The environment variable that names a browser to use; the tests find the chosen one there. */
export const CHROMIUM_VARIABLE = 'RAFTARIUM_BROWSER';

/** Turns off background traffic and name resolution, so a page that needs the network fails instead of using it. */
export const CHROMIUM_ARGUMENTS = [
  // Containers give /dev/shm 64 MB.
  '--disable-dev-shm-usage',
  '--disable-background-networking',
  '--disable-component-update',
  '--no-pings',
  '--host-resolver-rules=MAP * ~NOTFOUND, EXCLUDE 127.0.0.1, EXCLUDE localhost, EXCLUDE [::1]',
];

/** The ways to install Chromium, in the order in which they are tried. */
const INSTALLERS = [
  // The headless shell is half the download of the whole browser and runs the tests faster. Older Debian releases lack it.
  () => installDebianPackages(['chromium-headless-shell']),
  () => installDebianPackages(['chromium']),
  () => spawnSync('npx playwright install --only-shell chromium', { cwd: root, shell: true, stdio: 'inherit' }),
];

/**
 * The path of a Chromium that was seen to start, installed if there was none.
 * Throws with a sentence that says what to do.
 * @returns {Promise<string>}
 */
export async function ensureChromium() {
  const chosen = process.env[CHROMIUM_VARIABLE];
  if (chosen) {
    if (await starts(chosen)) return chosen;
    throw new Error(`${CHROMIUM_VARIABLE} names '${chosen}', which does not start as a Chromium.`);
  }
  const found = await findBrowser();
  if (found) return found;
  for (const install of INSTALLERS) {
    install();
    const installed = await findBrowser();
    if (installed) return installed;
  }
  throw new Error(
    'No Chromium starts on this machine and none could be installed. Install Chrome, Edge or Chromium, ' +
      `or set ${CHROMIUM_VARIABLE} to the path of one, and run the same command again.`,
  );
}

async function findBrowser() {
  const { chromium } = await import('playwright');
  for (const path of [chromium.executablePath(), ...systemBrowsers()]) {
    if (existsSync(path) && (await starts(path))) return path;
  }
  return undefined;
}

/**
 * To be there is not enough: Ubuntu's chromium is a stub that asks for a snap.
 * @param {string} executablePath
 */
async function starts(executablePath) {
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
