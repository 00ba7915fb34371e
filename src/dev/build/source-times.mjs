// Modification times, which tell whether a cached build is out of date.
import { readdirSync, statSync } from 'node:fs';
import { repositoryRoot } from '../setup/install.mjs';

export const SITE_SOURCES = [
  'src',
  'public',
  'docs',
  'README.md',
  'package.json',
  'index.html',
  'join.html',
  'vite.config.ts',
];

/**
 * Returns the time of the last change to the dependencies, or to a file other than a test in the given paths.
 * @param {readonly string[]} paths files and folders, relative to the repository
 */
export function newestSourceTime(paths) {
  const files = ['package-lock.json', ...paths]
    .map((path) => `${repositoryRoot}/${path}`)
    .flatMap((path) =>
      statSync(path, { throwIfNoEntry: false })?.isDirectory()
        ? readdirSync(path, { recursive: true, encoding: 'utf8' }).map((name) => `${path}/${name}`)
        : [path],
    );
  return Math.max(...files.filter((path) => /(?<!\.test)\.\w+$/.test(path)).map(modifiedTime));
}

/**
 * Returns 0 if the file doesn't exist.
 * @param {string} path
 */
export function modifiedTime(path) {
  return statSync(path, { throwIfNoEntry: false })?.mtimeMs ?? 0;
}
