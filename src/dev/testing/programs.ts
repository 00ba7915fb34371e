/** Finds the browsers, compilers and interpreters that tests need, and installs missing ones where that is possible. */
import { existsSync } from 'node:fs';
import type { TestContext } from 'vitest';
import { CHROMIUM_PACKAGES, hasSystemChromium } from '../browser/chromium.ts';
import { findOnPath, installDebianPackages } from '../browser/system-programs.ts';

const ETCD_GOPATH = '/usr/share/gocode';
const MACOS_FIREFOX = '/Applications/Firefox.app/Contents/MacOS/firefox';

const PROGRAMS = {
  firefox: {
    find: () => (existsSync(MACOS_FIREFOX) ? MACOS_FIREFOX : findOnPath(['firefox-esr', 'firefox'])[0]),
    debianPackage: 'firefox-esr',
  },
  webKitDriver: { find: () => findOnPath(['WebKitWebDriver'])[0], debianPackage: 'webkit2gtk-driver' },
  xvfb: { find: () => findOnPath(['Xvfb'])[0], debianPackage: 'xvfb' },
  go: { find: () => findOnPath(['go'])[0], debianPackage: 'golang-go' },
  make: { find: () => findOnPath(['make'])[0], debianPackage: 'make' },
  python: { find: () => findOnPath(['python3'])[0], debianPackage: 'python3' },
  // Running a source file takes a JDK, and `java` by itself may be only a runtime.
  java: { find: () => findOnPath(['javac'])[0] && findOnPath(['java'])[0], debianPackage: 'default-jdk-headless' },
  rust: { find: () => findOnPath(['rustc'])[0], debianPackage: 'rustc' },
  etcdRaftLibrary: {
    find: () => (existsSync(`${ETCD_GOPATH}/src/go.etcd.io/etcd/raft`) ? ETCD_GOPATH : undefined),
    debianPackage: 'golang-etcd-server-dev',
  },
};

type ProgramName = keyof typeof PROGRAMS;

/**
 * Returns the path of the program, or the GOPATH of a Go library. Installing can take minutes, so give the test a long
 * timeout.
 */
export function findOrInstall(name: ProgramName): string | undefined {
  const { find, debianPackage } = PROGRAMS[name];
  if (find() === undefined) installDebianPackages([debianPackage]);
  return find();
}

/** Like `findOrInstall`, but skips the test if the program can't be installed. With `CI` set, the test fails instead. */
export function requireProgram(name: ProgramName, context: Pick<TestContext, 'skip'>): string {
  const path = findOrInstall(name);
  if (path !== undefined) return path;
  const problem = `This test needs ${name} (on Debian, the package ${PROGRAMS[name].debianPackage}).`;
  if (process.env['CI']) throw new Error(problem);
  return context.skip(problem);
}

/** Installs them all with one call of apt-get. If that fails, each test still tries to install what it needs. */
export function installMissingPrograms(): void {
  const packages = [
    ...(hasSystemChromium() ? [] : CHROMIUM_PACKAGES),
    ...Object.values(PROGRAMS).flatMap(({ find, debianPackage }) => (find() === undefined ? debianPackage : [])),
  ];
  if (packages.length > 0) installDebianPackages(packages);
}
