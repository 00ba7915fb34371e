// npm test: everything that a change must pass, from a fresh clone on. `npm test -- <words>` runs a part of it.
import { install, requireNode } from './setup/install.mjs';
import { stepsOf } from './test/steps.mjs';
import { readWanted } from './test/wanted.mjs';

/** @typedef {import('./test/wanted.mjs').StepName} StepName */

requireNode();
const wanted = readWanted(process.argv.slice(2));
if ('problem' in wanted) refuse(wanted.problem);
install();
const planned = stepsOf(wanted);
if ('problem' in planned) refuse(planned.problem);
const steps = planned;

const total = { passed: 0, failed: 0, skipped: 0 };
// What needs no browser runs side by side. The browser tests come after it: they need the build, and both hands.
await Promise.all([inTurn('types', 'lint', 'format'), inTurn('build', 'unit')]);
await inTurn('e2e');
console.log(`\n${total.passed} passed, ${total.failed} failed${total.skipped ? `, ${total.skipped} skipped` : ''}`);
process.exitCode = total.failed > 0 ? 1 : 0;

/**
 * @param {string} problem
 * @returns {never}
 */
function refuse(problem) {
  console.error(problem);
  process.exit(2);
}

/** @param {StepName[]} names */
async function inTurn(...names) {
  for (const name of names) await runStep(name);
}

/**
 * A step that fails counts as one failure at least, so that a lint error is never followed by "0 failed".
 * @param {StepName} name
 */
async function runStep(name) {
  const run = steps[name];
  if (!run) return;
  const start = performance.now();
  const { ok, output, count = { passed: 0, failed: 0, skipped: 0 }, unsteady = [] } = await run();
  const seconds = ((performance.now() - start) / 1000).toFixed(1);
  const tests = count.passed + count.failed > 0 ? `, ${count.passed} of ${count.passed + count.failed} tests` : '';
  console.log(`${name.padEnd(8)}${ok ? 'passed' : 'FAILED'} in ${seconds} s${tests}`);
  for (const test of unsteady) console.log(`  passed only when tried again: ${test}`);
  if (!ok) console.log(`\n${output.trimEnd()}\n`);
  total.passed += count.passed;
  total.failed += ok ? count.failed : Math.max(count.failed, 1);
  total.skipped += count.skipped;
}
