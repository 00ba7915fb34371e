/** Finds the files that the user names on the command line. */
import { type Stats, statSync } from 'node:fs';
import { resolve } from 'node:path';

/**
 * Resolves a path from the user's directory. npm runs scripts in the package root and saves the original directory in
 * `INIT_CWD`.
 */
export const resolveUserPath = (name: string): string => resolve(process.env['INIT_CWD'] ?? process.cwd(), name);

/** Returns undefined on any error, because the "path" may be a link, which can be too long for a file name. */
export function statUserPath(path: string): Stats | undefined {
  try {
    return statSync(path, { throwIfNoEntry: false });
  } catch {
    return undefined;
  }
}
