// The steps of `npm test`: what each runs, and of what.
import { spawn } from 'node:child_process';
import { mkdirSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { createServer } from 'node:net';
import { browserVariable, ensureBrowser } from '../browser/chromium.mjs';
import { root } from '../setup/install.mjs';
import { browserOutcome, tell, unitOutcome } from './failures.mjs';
import { changedSince, presentFiles, touchedBy } from './touched.mjs';

/** @typedef {import('./failures.mjs').Count} Count */
/** @typedef {import('./wanted.mjs').Wanted} Wanted */
/** @typedef {import('./wanted.mjs').StepName} StepName */
/** @typedef {{ ok: boolean, output: string, count?: Count, unsteady?: readonly string[] }} Result */
/** @typedef {() => Promise<Result>} Step */

const reports = `${root}/node_modules/.cache/test-reports`;

// A pipe takes the colours out of what the steps print, and CI's variables put them in where nobody wants them.
const colour = process.stdout.isTTY ? { FORCE_COLOR: '1' } : { FORCE_COLOR: undefined, NO_COLOR: '1' };

/**
 * What there is to do, in the steps that are wanted; a step without anything to do is missing.
 * @param {Wanted} wanted
 * @returns {Partial<Record<StepName, Step>> | { readonly problem: string }}
 */
export function stepsOf(wanted) {
  rmSync(reports, { recursive: true, force: true });
  mkdirSync(reports, { recursive: true });
  const selected = selection(wanted);
  if ('problem' in selected) return selected;
  const { unit, browser } = selected;
  /** @type {Record<StepName, Step | false>} */
  const steps = {
    format: () => node('oxfmt/bin/oxfmt', ['--check']),
    lint: () => node('oxlint/bin/oxlint'),
    types: () => node('typescript-native/bin/tsc', ['-b', '--pretty', 'false']),
    unit: unit && (() => runUnit(unit, wanted.times)),
    build: browser && (() => node('vite/bin/vite.js', ['build'])),
    e2e: browser && (() => runBrowser(browser)),
  };
  return Object.fromEntries(wanted.steps.flatMap((name) => (steps[name] ? [[name, steps[name]]] : [])));
}

/**
 * Arguments for both runners, false for one that has nothing to run.
 * @param {Wanted} wanted
 * @returns {{ unit: string[] | false, browser: string[] | false } | { readonly problem: string }}
 */
function selection({ words, since }) {
  if (since !== '') {
    const changed = changedSince(since);
    if ('problem' in changed) return changed;
    if (changed.length === 0)
      return { problem: `Nothing has changed since ${since}. --changed=<commit> looks further back.` };
    const touched = touchedBy(changed, presentFiles(), read);
    if (touched.everything) return { unit: ['run'], browser: [] };
    const { sources, page, specs } = touched;
    return { unit: ['related', '--run', ...sources], browser: page ? [] : specs.length > 0 && [...specs] };
  }
  if (words.length === 0) return { unit: ['run'], browser: [] };
  const unit = about(words, filesIn('src', /\.test\.tsx?$/));
  const browser = about(words, filesIn('e2e', /\.spec\.ts$/));
  if (!unit && !browser) return { problem: `No test is about ${words.map((word) => `'${word}'`).join(' or ')}.` };
  return {
    unit: unit && ['run', ...unit.files, ...(unit.title ? ['--testNamePattern', unit.title] : [])],
    browser: browser && [...browser.files, ...(browser.title ? ['--grep', browser.title] : [])],
  };
}

/**
 * The test files whose path has one of the words in it; where there is none, those with a test that is called so.
 * @param {readonly string[]} words a word may be `file:line`
 * @param {readonly string[]} paths
 * @returns {{ files: readonly string[], title: string } | false}
 */
function about(words, paths) {
  const named = words.flatMap((word) => {
    const [, path = '', line = ''] = /^(.*?)(:\d+)?$/.exec(word.toLowerCase().replaceAll('\\', '/')) ?? [];
    return paths.filter((one) => one.toLowerCase().includes(path)).map((one) => one + line);
  });
  if (named.length > 0) return { files: named, title: '' };
  const title = words.map(inAnyCase).join('|');
  const files = paths.filter((path) => new RegExp(title).test(read(path)));
  return files.length > 0 && { files, title };
}

/** A pattern for the word: Vitest's know no flags. */
const inAnyCase = (/** @type {string} */ word) =>
  word.replace(/[^\w\s]/g, '\\$&').replace(/[a-z]/gi, (letter) => `[${letter.toLowerCase()}${letter.toUpperCase()}]`);

/**
 * @param {string} folder
 * @param {RegExp} ending
 */
function filesIn(folder, ending) {
  return readdirSync(`${root}/${folder}`, { recursive: true, encoding: 'utf8' })
    .filter((path) => ending.test(path))
    .map((path) => `${folder}/${path.replaceAll('\\', '/')}`);
}

const read = (/** @type {string} */ path) => readFileSync(`${root}/${path}`, 'utf8');

/**
 * @param {string[]} args
 * @param {number} times
 * @returns {Promise<Result>}
 */
async function runUnit(args, times) {
  const file = `${reports}/unit.json`;
  const reporters = ['--reporter=dot', '--reporter=json', `--outputFile.json=${file}`, '--includeTaskLocation'];
  const result = await node('vitest/vitest.mjs', [...args, ...reporters], { RAFTARIUM_TIMES: String(times) });
  return judge(result, unitOutcome(readReport(file)));
}

/**
 * @param {string[]} args
 * @returns {Promise<Result>}
 */
async function runBrowser(args) {
  const file = `${reports}/e2e.json`;
  let browser;
  try {
    browser = await ensureBrowser();
  } catch (error) {
    return { ok: false, output: error instanceof Error ? error.message : String(error) };
  }
  const result = await node('playwright/cli.js', ['test', '--config=e2e', '--reporter=line,json', ...args], {
    [browserVariable]: browser,
    RAFTARIUM_PORT: String(await freePort()),
    PLAYWRIGHT_JSON_OUTPUT_FILE: file,
  });
  return judge(result, browserOutcome(readReport(file)));
}

/**
 * What failed comes first; a runner that names nothing speaks for itself, and one that found no test has checked nothing.
 * @param {Result} result
 * @param {import('./failures.mjs').Outcome} outcome
 * @returns {Result}
 */
function judge({ ok, output }, { count, failures, unsteady = [] }) {
  if (count.passed + count.failed === 0) return { ok: false, output: `${output}\nNo test ran.`, count };
  return { ok, output: failures.length > 0 ? tell(failures) : output, count, unsteady };
}

/**
 * @param {string} file
 * @returns {Record<string, any>}
 */
function readReport(file) {
  try {
    return JSON.parse(readFileSync(file, 'utf8'));
  } catch {
    return {};
  }
}

/**
 * Runs a program out of node_modules; what it prints is kept for the case that it fails.
 * @param {string} program below node_modules
 * @param {readonly string[]} [args]
 * @param {Record<string, string>} [variables]
 * @returns {Promise<Result>}
 */
function node(program, args = [], variables = {}) {
  return new Promise((resolve) => {
    const child = spawn(process.execPath, [`node_modules/${program}`, ...args], {
      cwd: root,
      stdio: ['ignore', 'pipe', 'pipe'],
      env: { ...process.env, ...colour, ...variables },
    });
    let output = '';
    child.stdout.on('data', (chunk) => (output += chunk));
    child.stderr.on('data', (chunk) => (output += chunk));
    child.on('error', (error) => resolve({ ok: false, output: error.message }));
    child.on('close', (code) => resolve({ ok: code === 0, output }));
  });
}

/** @returns {Promise<number>} */
function freePort() {
  return new Promise((resolve, reject) => {
    const server = createServer();
    server.on('error', reject);
    server.listen(0, '127.0.0.1', () => {
      const address = server.address();
      const port = typeof address === 'object' && address ? address.port : 0;
      server.close(() => resolve(port));
    });
  });
}
