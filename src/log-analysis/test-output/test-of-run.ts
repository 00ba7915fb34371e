/** Finds the test that printed a run, which is the log lines (observations) of one cluster. */
import { countWhile } from '../../sim/util/binary-search.ts';
import type { LogFormat, ObservedRun, TestResult } from '../observation.ts';
import type { TestOutput } from './reader.ts';

/** The runs of other formats end where their cluster does, so they can span several tests. */
const FORMATS_WITH_TESTS: readonly LogFormat[] = ['stateLines', 'eventLines'];

/** Adds its test to a run. `outputs` has the test output of each file that was read. */
export function attachTest(run: ObservedRun, outputs: ReadonlyMap<number, TestOutput>): ObservedRun {
  const test = FORMATS_WITH_TESTS.includes(run.format) ? findTestOf(run, outputs) : null;
  return test === null ? run : { ...run, test, title: run.title ?? test.name };
}

/** Other tests print between the lines of a parallel test, but rarely more often than this. */
const MAX_SHARED_SECTIONS = 1000;

function findTestOf({ title, observations }: ObservedRun, outputs: ReadonlyMap<number, TestOutput>): TestResult | null {
  // Servers can print before their test is announced and after its verdict, so the middle line decides.
  const middle = observations[observations.length >> 1];
  if (middle === undefined) return null;
  const { sections } = outputs.get(middle.file)!;
  const count = countWhile(sections, ({ firstLine }) => firstLine <= middle.line);
  const { test, isShared } = sections[count - 1]!;
  if (!isShared) return test;
  const recentSections = sections.slice(Math.max(0, count - MAX_SHARED_SECTIONS), count);
  return recentSections.findLast((section) => section.test?.name === title)?.test ?? null;
}
