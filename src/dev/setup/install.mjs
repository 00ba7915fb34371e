import { spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { sep } from 'node:path';
import { fileURLToPath } from 'node:url';

/** The top folder of the repository, as a path. */
export const root = fileURLToPath(new URL('../../..', import.meta.url));

/** Ends the process with a sentence when the tools do not run on this Node. */
export function requireNode() {
  const { engines } = JSON.parse(readFileSync(`${root}/package.json`, 'utf8'));
  if (satisfiesVersionRange(engines.node, process.versions.node)) return;
  console.error(
    `Raftarium does not run on Node ${process.versions.node}. ` +
      'Install the newest one from https://nodejs.org and run the same command again.',
  );
  process.exit(1);
}

/**
 * Whether a package's `engines` has room for a version of Node: `^20.19.0 || >=22.12.0`.
 * @param {string} range
 * @param {string} version
 */
export function satisfiesVersionRange(range, version) {
  const [major = 0, ...rest] = numbersOf(version);
  return range.split('||').some((part) => {
    if (part.trim() === '*') return true;
    const [least = 0, ...others] = numbersOf(part);
    if (major !== least) return major > least && part.includes('>=');
    const differs = others.findIndex((number, i) => number !== rest[i]);
    return differs < 0 || (rest[differs] || 0) > (others[differs] || 0);
  });
}

/** @param {string} text */
const numbersOf = (text) => (text.match(/\d+/g) || []).map(Number);

/**
 * The packages of the lock file that are missing or of another version in node_modules.
 * Optional packages do not count: most of them are for other platforms.
 * @param {string} [folder]
 * @returns {string[]} their paths below the folder
 */
export function missingPackages(folder = root) {
  const wanted = readPackages(`${folder}/package-lock.json`);
  // npm notes here what it has installed, as the last thing it does: an install cut short leaves no such file.
  const installed = readPackages(`${folder}/node_modules/.package-lock.json`);
  return Object.keys(wanted).filter(
    (path) => path !== '' && !wanted[path]?.optional && wanted[path]?.version !== installed[path]?.version,
  );
}

/**
 * @param {string} file
 * @returns {Record<string, { version?: string, optional?: boolean }>}
 */
function readPackages(file) {
  try {
    return JSON.parse(readFileSync(file, 'utf8')).packages;
  } catch {
    return {};
  }
}

/** Installs exactly the packages of the lock file, unless they are there. Ends the process when that fails. */
export function install() {
  if (missingPackages().length === 0) return;
  console.log('Installing the packages (npm ci) ...');
  // Inside `npm start` and `npm test` npm says where it lives, which spares a look through a shell's path.
  const npm = process.env['npm_execpath'];
  const { status } = npm
    ? spawnSync(process.execPath, [npm, 'ci'], { cwd: root, stdio: 'inherit' })
    : spawnSync('npm', ['ci'], { cwd: root, stdio: 'inherit', shell: process.platform === 'win32' });
  if (status === 0) return;
  console.error('The packages could not be installed: see what npm says above. `npm ci` repeats this step alone.');
  process.exit(1);
}

/**
 * Whether npm installs the packages for somebody who works on these sources, and needs no package made of them.
 * @param {Readonly<Record<string, string | undefined>>} variables
 */
export function isDevelopmentInstall({ npm_command: command, npm_config_global: everywhere, INIT_CWD: caller = '' }) {
  return (command === 'ci' || command === 'install') && !everywhere && `${caller}${sep}`.startsWith(root);
}
