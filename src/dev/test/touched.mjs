// Which tests a change can touch.
import { spawnSync } from 'node:child_process';
import { root } from '../setup/install.mjs';

/**
 * @typedef {object} Touched
 * @property {boolean} everything what all tests stand on has changed
 * @property {readonly string[]} sources modules whose tests are to run, and tests
 * @property {boolean} page what a browser is shown has changed
 * @property {readonly string[]} specs browser tests that have changed themselves
 */

/** Packages, settings and tools that each test depends on. */
const GROUND =
  /^(package(-lock)?\.json|vite\.config\.ts|(src\/)?tsconfig.*\.json|src\/tools\/(test|browser|install).*)$/;
const TEST = /\.test\.tsx?$/;
const MODULE = /\.tsx?$/;

/**
 * @param {readonly string[]} changed paths from the top folder on
 * @param {readonly string[]} present every path of the project
 * @param {(path: string) => string} read
 * @returns {Touched}
 */
export function touchedBy(changed, present, read) {
  const files = changed.filter((path) => present.includes(path));
  const inSource = changed.filter((path) => path.startsWith('src/'));
  const tests = present.filter((path) => TEST.test(path));
  const modules = present.filter((path) => path.startsWith('src/') && MODULE.test(path));
  /** What is no module, or no more, is known by those who name it, and by the tests of its room, which may read it. */
  const standIns = (/** @type {string} */ path) => {
    const [, room = ''] = path.split('/');
    const name = path.slice(path.lastIndexOf('/') + 1);
    const ofRoom = tests.filter((test) => test.startsWith(`src/${room}/`));
    return [...ofRoom, ...modules.filter((module) => read(module).includes(name))];
  };
  const sources = inSource.flatMap((path) => (MODULE.test(path) && files.includes(path) ? [path] : standIns(path)));
  return {
    everything: changed.some((path) => GROUND.test(path)),
    // Its scanners read every file.
    sources: [...new Set([...sources, 'src/dev/architecture/architecture.test.ts'])],
    page: changed.some(isOfPage),
    specs: files.filter((path) => /^e2e\/.*\.spec\.ts$/.test(path)),
  };
}

/** @param {string} path */
function isOfPage(path) {
  if (/^(index\.html|public\/)/.test(path) || /^e2e\/(?!.*\.spec\.ts$).*\.ts$/.test(path)) return true;
  if (!path.startsWith('src/') || TEST.test(path) || path.endsWith('.md')) return false;
  return !/^src\/(testing|tools\/(?!build\/))|\/testing\/|\/golden\//.test(path);
}

/**
 * The paths that differ from a commit, new ones included.
 * @param {string} since
 * @returns {readonly string[] | { readonly problem: string }}
 */
export function changedSince(since) {
  if (git('rev-parse', '--verify', '--quiet', `${since}^{commit}`).length === 0)
    return { problem: `Git knows no commit '${since}' here.` };
  return [
    ...git('diff', '--name-only', '--no-renames', '-z', since, '--'),
    ...git('ls-files', '--others', '--exclude-standard', '-z'),
  ];
}

/** Every path of the project that is there. */
export function presentFiles() {
  const gone = new Set(git('ls-files', '--deleted', '-z'));
  return git('ls-files', '--cached', '--others', '--exclude-standard', '-z').filter((path) => !gone.has(path));
}

/** @param {string[]} args */
function git(...args) {
  const { status, stdout } = spawnSync('git', args, { cwd: root, encoding: 'utf8' });
  return status === 0 ? stdout.split('\0').filter(Boolean) : [];
}
