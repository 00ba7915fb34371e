import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';

// Other platforms need other optional packages, so a lock file that works on this machine can still be broken there.

interface Entry {
  resolved?: string;
  integrity?: string;
  optionalDependencies?: Record<string, string>;
}
type Packages = Record<string, Entry>;

/** Returns a message for each problem that would stop the lock file from installing on some platform or registry. */
function findLockProblems(packages: Packages): string[] {
  return Object.entries(packages).flatMap(([path, entry]) => {
    const problems: string[] = [];
    if (path !== '' && !entry.integrity) problems.push(`${path} has no integrity hash`);
    if (entry.resolved) problems.push(`${path} is tied to one registry`);
    for (const name of Object.keys(entry.optionalDependencies ?? {})) {
      if (!isLocked(packages, path, name)) problems.push(`${path} is missing ${name}, which another platform needs`);
    }
    return problems;
  });
}

/**
 * Whether `name` resolves from the package at `from`. Like Node, this searches the node_modules of every parent folder.
 */
function isLocked(packages: Packages, from: string, name: string): boolean {
  const nestedPath = from === '' ? `node_modules/${name}` : `${from}/node_modules/${name}`;
  if (packages[nestedPath]) return true;
  if (from === '') return false;
  return isLocked(packages, from.slice(0, Math.max(0, from.lastIndexOf('/node_modules/'))), name);
}

describe('lock file', () => {
  test('the check reports missing platform packages, missing hashes and registry URLs', () => {
    const validEntry = { integrity: 'sha512-' };
    expect(
      findLockProblems({
        '': {},
        'node_modules/a': { ...validEntry, optionalDependencies: { 'a-linux': '1', 'a-mac': '1' } },
        'node_modules/a/node_modules/a-linux': validEntry,
        'node_modules/b': {},
        'node_modules/c': { ...validEntry, resolved: 'https://registry.example/c.tgz' },
      }),
    ).toEqual([
      'node_modules/a is missing a-mac, which another platform needs',
      'node_modules/b has no integrity hash',
      'node_modules/c is tied to one registry',
    ]);
  });

  test('the check resolves a nested package’s dependency from the top-level node_modules', () => {
    const validEntry = { integrity: 'sha512-' };
    const nestedEntry = { ...validEntry, optionalDependencies: { d: '1' } };
    expect(findLockProblems({ 'node_modules/a/node_modules/b': nestedEntry, 'node_modules/d': validEntry })).toEqual(
      [],
    );
  });

  test('package-lock.json can be installed on every platform and from any registry', () => {
    const lock = JSON.parse(readFileSync(new URL('../../../package-lock.json', import.meta.url), 'utf8')) as {
      packages: Packages;
    };
    expect(findLockProblems(lock.packages)).toEqual([]);
  });

  test('package.json pins every dependency to an exact version', () => {
    const { dependencies, devDependencies } = JSON.parse(
      readFileSync(new URL('../../../package.json', import.meta.url), 'utf8'),
    ) as Record<string, Record<string, string>>;
    const versions = Object.entries({ ...dependencies, ...devDependencies });
    expect(versions.filter(([, version]) => !/^(npm:[\w-]+@)?\d+\.\d+\.\d+$/.test(version))).toEqual([]);
  });
});
