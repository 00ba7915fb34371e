/** Expands `*` in a path as a Unix shell does, because Windows' shells leave that to the program. */
import { readdirSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { resolveUserPath, statUserPath } from './user-path.ts';

/** Returns the matching paths in order. An argument that matches nothing, such as a link, stays as it is. */
export function expandWildcards(argument: string): readonly string[] {
  const paths = matchingPaths(argument).filter((path) => statUserPath(resolveUserPath(path)));
  return paths.length > 0 ? paths : [argument];
}

function matchingPaths(pattern: string): readonly string[] {
  const parent = dirname(pattern);
  if (!pattern.includes('*') || parent === pattern) return [pattern];
  return matchingPaths(parent).flatMap((folder) =>
    matchingNames(folder, basename(pattern)).map((name) => join(folder, name)),
  );
}

/** Letter case is ignored, as Windows does. A hidden name matches only if the pattern starts with its dot. */
function matchingNames(folder: string, pattern: string): readonly string[] {
  if (!pattern.includes('*')) return [pattern];
  const source = pattern.replaceAll(/[^\w*]/g, '\\$&').replaceAll(/\*+/g, '.*');
  const expression = new RegExp(`^${pattern.startsWith('.') ? '' : '(?!\\.)'}${source}$`, 'i');
  try {
    return readdirSync(resolveUserPath(folder))
      .filter((name) => expression.test(name))
      .sort();
  } catch {
    return [];
  }
}
