/** @module-tag slow */
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { LEVELS } from '#content/break-it/levels.ts';
import { sweptSearches } from '#dev/testing/release/swept-content.ts';
import { checkHistory } from '#linearizability/index.ts';
import { DISABLED_RULE_IDS } from '#raft/disabled-rules/index.ts';
import { findLibraryScenario } from '#content/scenarios/index.ts';
import { clientHistory } from '#sim/clients/client-history.ts';
import { advanceTo, checkOf, createWorld, defaultRun, newestLeader, toArray } from '#sim/index.ts';
import { getRuleNecessity, withAllRulesEnabled, worldAfterLastUserAction } from './index.ts';
import { checkQuery, findRun, replayFromStart } from './testing/queries.ts';

const readFile = (path: string) => readFileSync(new URL(path, import.meta.url), 'utf8');

test.each(sweptSearches(DISABLED_RULE_IDS, 3))('%s: the search or example shows why the rule is needed', (rule) => {
  const necessity = getRuleNecessity(rule);
  if (necessity.kind !== 'search') {
    const example =
      necessity.exampleScenario === null
        ? readFile(`../${necessity.exampleFile}`)
        : findLibraryScenario(necessity.exampleScenario)!.text;
    expect(example).toContain(rule);
    return;
  }
  const { run, query, bounds } = necessity.problem;
  const witness = findRun(worldAfterLastUserAction(run), query, bounds);
  expect(witness.steps).toHaveLength(necessity.steps);
  const world = replayFromStart(witness);
  if (query.kind === 'staleRead')
    expect(checkHistory(clientHistory(world).checkerOperations).kind).toBe('notLinearizable');
  else {
    const firstViolation = toArray(world.violations).find(({ check }) => checkOf(check).label === necessity.property);
    expect(firstViolation?.event).toBeGreaterThanOrEqual(witness.steps.at(-2)!.end.events);
  }
});

// The last level of Break it, Figure 8, is left out.
test.each([...LEVELS.slice(0, -1).map(({ rule }) => rule), 'readsBeforeCommit', 'switchesDirectly'] as const)(
  '%s: with the rule on, the same search finds nothing',
  (rule) => {
    const necessity = getRuleNecessity(rule);
    if (necessity.kind !== 'search') throw new Error('A level needs a search.');
    const { run, query, bounds } = withAllRulesEnabled(necessity.problem);
    expect(checkQuery(worldAfterLastUserAction(run), query, bounds).result?.kind).toBe('none');
  },
);

test('fixedTimeouts: servers that start at the same time have a split vote in every term', () => {
  const world = createWorld(defaultRun(1, 3), { extraDisabledRules: ['fixedTimeouts'] });
  advanceTo(world, 3_000_000);
  expect([newestLeader(world), world.nodes[0]!.durable.currentTerm]).toEqual([null, 20]);
});
