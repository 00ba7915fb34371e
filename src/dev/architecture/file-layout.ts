/** Rules for the names of files and the size of folders. */
import { posix } from 'node:path';

export const MAX_FILES_PER_FOLDER = 30;

const KEBAB_CASE = /^[a-z0-9]+(-[a-z0-9]+)*(\.[a-z]+)*$/;
const COMPONENT_FILE = /^[A-Z][A-Za-z0-9]*(\.tsx|\.test\.tsx|\.module\.css)$/;

/** Folders with too many source files side by side. Tests don't count. */
export function findCrowdedFolders(paths: readonly string[]): string[] {
  const counts = new Map<string, number>();
  for (const folder of paths.filter((path) => !path.includes('.test.')).map((path) => posix.dirname(path))) {
    counts.set(folder, (counts.get(folder) ?? 0) + 1);
  }
  return [...counts]
    .filter(([, count]) => count > MAX_FILES_PER_FOLDER)
    .map(([folder, count]) => `${folder} has ${count} source files; split it by topic`);
}

/** A component, its style sheet and its test are PascalCase. Every other file, and every folder, is kebab-case. */
export function findMisnamedFiles(paths: readonly string[]): string[] {
  return paths.filter((path) => !path.split('/').every((name) => KEBAB_CASE.test(name) || COMPONENT_FILE.test(name)));
}
