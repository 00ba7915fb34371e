/** @module-tag slow */
import { expect, test } from 'vitest';
import { sampledCaseCount } from '#dev/testing/cases.ts';
import { checkRun } from '../../checks/check-run.ts';
import { readStateLines } from '../../testing/read-state-lines.ts';
import { printStateLines, type SimulatedState, simulateStates } from '../../testing/simulated-state-lines.ts';

const RUNS_PER_TEST = 100;
const FIRST_SEEDS = Array.from({ length: sampledCaseCount(10) }, (_, i) => 1 + i * RUNS_PER_TEST);

/** Returns the number of runs, after checking that none has a finding. */
function countCleanRuns(files: Record<string, string[]>, label: string): number {
  const { runs } = readStateLines(files);
  const violations = runs.flatMap((run) => checkRun(run).findings.filter(({ isProven }) => isProven));
  expect(violations.map(({ headline }) => `${label}: ${headline}`)).toEqual([]);
  return runs.length;
}

function splitByServer(states: readonly SimulatedState[], seed: number): Record<string, string[]> {
  const servers = [...new Set(states.map(({ server }) => server))];
  const skewed = states.map((state) => ({ ...state, time: state.time + (state.server % 3) * 3_600_000 }));
  const linesOf = (id: number): string[] =>
    printStateLines(
      skewed.filter(({ server }) => server === id),
      { dropRate: 0.1, seed: seed + id },
    );
  return Object.fromEntries(servers.map((id) => [`server${id}.log`, linesOf(id)]));
}

test.each(FIRST_SEEDS)('state lines of correct runs from seed %i raise no alarm', (firstSeed) => {
  const thinnedLines: string[][] = [];
  for (let seed = firstSeed; seed < firstSeed + RUNS_PER_TEST; seed++) {
    const { states } = simulateStates(seed, { steps: 20, checksLiveness: false });
    const withoutPersistedField = printStateLines(states, { omittedFields: ['persisted'] });
    expect(countCleanRuns({ 'all.log': withoutPersistedField }, `seed ${seed}`)).toBeGreaterThan(0);
    thinnedLines.push(printStateLines(states, { dropRate: 0.1, seed }));
    if (seed % 4 === 0) expect(countCleanRuns(splitByServer(states, seed), `seed ${seed}, per server`)).toBe(1);
  }
  // A run that ends before its first election can become part of the next one.
  expect(countCleanRuns({ 'tests.log': thinnedLines.flat() }, 'with missing lines')).toBeGreaterThan(90);
});
