/** @module-tag slow */
import { expect, test } from 'vitest';
import { sweptSearches } from '#dev/testing/release/swept-content.ts';
import { getRuleNecessity, type ModelCheckBounds, type ModelCheckQuery } from '#model-checker/index.ts';
import { buildRun } from '#model-checker/problems.ts';
import { DISABLED_RULE_IDS } from '#raft/disabled-rules/index.ts';
import { createModelCheckerClient } from '#ui/store/model-checker/client.ts';
import { createFakeModelCheckerWorkers } from '#ui/store/testing/model-checker-workers.ts';
import type { ModelCheckStart } from './protocol.ts';

const ANY_PROPERTY = { kind: 'violatesProperty', property: 'any' } as const;

/** Searches as the page does, with the bounds that the worker proposes. */
async function search(start: ModelCheckStart, asked: ModelCheckQuery | null, changes: Partial<ModelCheckBounds> = {}) {
  const client = createModelCheckerClient(createFakeModelCheckerWorkers().start);
  const { question, bounds } = await client.request({ type: 'proposeCheck', start, question: asked });
  const premises = await client.request({ type: 'startCheck', start, question, bounds: { ...bounds, ...changes } });
  for (;;) {
    const { progress } = await client.request({ type: 'continueCheck', budgetMs: 50_000 });
    if (progress.result !== null) return { ...premises, kind: progress.result.kind };
  }
}

const NECESSITIES = DISABLED_RULE_IDS.flatMap((rule) => {
  const necessity = getRuleNecessity(rule);
  return necessity.kind === 'search' ? { rule, ...necessity.problem } : [];
});

test.each(sweptSearches(NECESSITIES, 2))(
  'the default search of a new cluster answers yes with $rule',
  async ({ rule, run, query }) => {
    const { servers, checkQuorum } = run.options;
    const start: ModelCheckStart =
      servers === 3 && !checkQuorum
        ? { kind: 'smallCluster' }
        : {
            kind: 'moment',
            run: buildRun({ servers, ...(checkQuorum && { checkQuorum }) }),
            moment: { events: 0, now: 0 },
            serverNames: undefined,
          };
    const { kind } = await search({ ...start, disabledRule: rule }, query.kind === 'staleRead' ? query : ANY_PROPERTY);
    expect(kind).toBe('found');
  },
);

test.each([
  ['countsLateVotes', { kind: 'committedEntryLost' }],
  ['countsDuplicateVotes', ANY_PROPERTY],
  ['readsBeforeCommit', ANY_PROPERTY],
] as const)('the counterexample that is offered with %s is found in its own cluster', async (rule, question) => {
  const { kind, counterexample } = await search({ kind: 'smallCluster', disabledRule: rule }, question, { steps: 3 });
  expect([kind, counterexample?.rule]).toEqual(['excluded', rule]);
  expect((await search({ kind: 'rule', rule }, counterexample!.example!.query)).kind).toBe('found');
});
