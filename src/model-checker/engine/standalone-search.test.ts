import { expect, test } from 'vitest';
import { rules } from '../../raft/index.ts';
import { exchange } from '../claims/claim.ts';
import { BreadthFirstSearch } from './breadth-first-search.ts';
import { isLeading } from './predicates.ts';
import type { CommitGhost } from './commit-ghost.ts';
import { runStandaloneSearch } from './standalone-search.ts';
import { StateSpace } from './state-space.ts';
import { createPlainModel, initialOptions } from './initial-cluster.ts';
import { sampleSymmetricDifference, statesOf } from './testing/states.ts';
import { runText } from './testing/run-text.ts';
import type { ModelCluster, RaftModel, ModelStep } from './types.ts';

const start = { servers: 3 };

test('finds a shortest run', () => {
  const { run } = runStandaloneSearch({
    start,
    bounds: { term: 2, entries: 0 },
    matchesStep: ({ after }) => after.servers.some(isLeading),
  });
  expect(runText(run!)).toBe('timeout S1, request S1 S2');
});

test('symmetry reduction shrinks the state space of three servers more than fivefold', () => {
  const bounds = { term: 2, entries: 1 };
  expect(runStandaloneSearch({ start, bounds }).states).toBeLessThan(
    runStandaloneSearch({ start, bounds, named: true }).states / 5,
  );
});

const plain = createPlainModel({ servers: 3, noop: true }, { term: 2, writes: 0, crashes: 0, steps: 7 });
const within = (bounds: object) => ({ bounds: { ...plain.bounds, ...bounds } });
const voteRequest = { type: 'RequestVoteRequest', term: 2, candidateId: 3, lastLogIndex: 0, lastLogTerm: 0 } as const;

test.each<[string, Partial<RaftModel<unknown>>]>([
  ['a server that the query names', { named: [2] }],
  ['a server that does not participate', within({ among: [2, 3] })],
  ['a message from before the start', { earlier: [{ from: 3, to: 2, message: voteRequest }] }],
  [
    'PreVote, CheckQuorum and leader stickiness',
    { options: { ...plain.options, preVote: true, checkQuorum: true, stickiness: true } },
  ],
  ['membership changes', within({ changes: 1, steps: 6 })],
  ['snapshots and transfers', within({ snapshots: 1, transfers: 1, steps: 6 })],
  ['follower reads', { readMode: 'follower', ...within({ reads: 1, term: 1 }) }],
])('symmetry reduction loses no state with %s', (_, overrides) => {
  const model = { ...plain, ...overrides };
  const summarize = ({ servers }: ModelCluster) =>
    servers
      .map(({ id, persistent: { currentTerm, votedFor, log }, volatile: { role, commitIndex, reads } }) =>
        [
          model.named?.includes(id),
          currentTerm,
          votedFor === id,
          log.length,
          log.base.index,
          role.name,
          commitIndex,
          reads?.[0]?.waitsFor,
        ].join(),
      )
      .sort()
      .join(' ');
  expect(
    sampleSymmetricDifference(statesOf(model, summarize), statesOf({ ...model, named: [1, 2, 3] }, summarize)),
  ).toEqual([]);
});

test('a search gives the same result in slices, and distinguishes reaching the step bound from exhausting all states', () => {
  const createSearch = (steps?: number) =>
    new BreadthFirstSearch(new StateSpace(createPlainModel(start, { term: 2, entries: 1 })), {}, steps);
  const [whole, sliced, short] = [createSearch(), createSearch(), createSearch(3)];
  expect(whole.advance(Infinity)).toEqual({ kind: 'none', exhausted: true });
  while (sliced.advance(7) === null) expect(sliced.depthFraction).toBeLessThan(1);
  expect([sliced.states, sliced.depth]).toEqual([whole.states, whole.depth]);
  expect([short.advance(Infinity), short.depth]).toEqual([{ kind: 'none', exhausted: false }, 3]);
});

test('a broken rule lets the search find a violation that the correct rules prevent', () => {
  expect(initialOptions(start).rules).toBe(rules);
  const twoLeaders = ({ after }: ModelStep<CommitGhost>) =>
    after.servers.some(
      (server) => isLeading(server) && after.ghost.leaders[server.persistent.currentTerm] !== server.id,
    );
  const query = { bounds: { term: 1, entries: 0 }, matchesStep: twoLeaders };
  expect(runStandaloneSearch({ ...query, start }).run).toBeNull();
  expect(runStandaloneSearch({ ...query, start: { servers: 3, unsafe: ['votesTwice'] } }).run).not.toBeNull();
});

test('throws if a step of the initial script is not possible', () => {
  expect(() => runStandaloneSearch({ start, after: [exchange(1, 2)], bounds: { term: 1 } })).toThrow(
    'Step 1 cannot happen',
  );
});
