/** Finds programs on the PATH, and installs Debian packages where that needs no password. */
import { spawnSync, type SpawnSyncOptions } from 'node:child_process';
import { existsSync } from 'node:fs';
import { delimiter, join } from 'node:path';

/** The paths of the programs with these names that are on the PATH, in the order of the names. */
export function findOnPath(names: readonly string[]): string[] {
  const folders = (process.env['PATH'] ?? '').split(delimiter).filter(Boolean);
  return names.flatMap((name) => folders.map((folder) => join(folder, name))).filter(existsSync);
}

const canInstall = (): boolean => existsSync('/etc/debian_version') && process.getuid?.() === 0;

/** Several processes install at the same time, and apt-get fails instead of waiting for another instance. */
const INSTALLATION_LOCK = '/var/lib/apt';

/**
 * Installs packages with apt-get when running as root on Debian or a derivative, as in a CI container. Does nothing
 * elsewhere.
 */
export function installDebianPackages(packages: readonly string[]) {
  if (!canInstall()) return;
  console.log(`Installing ${packages.join(', ')} with apt-get ...`);
  const spawnOptions: SpawnSyncOptions = {
    stdio: ['ignore', 'ignore', 'inherit'],
    env: { ...process.env, DEBIAN_FRONTEND: 'noninteractive' },
  };
  const aptGet = (...args: string[]) =>
    spawnSync('flock', [INSTALLATION_LOCK, 'apt-get', '-qq', ...args], spawnOptions);
  aptGet('update');
  aptGet('install', '-y', '--no-install-recommends', ...packages);
}

/** Returns once no other process is installing packages for the tests. */
export function waitForDebianPackages(): void {
  if (canInstall()) spawnSync('flock', [INSTALLATION_LOCK, 'true']);
}
