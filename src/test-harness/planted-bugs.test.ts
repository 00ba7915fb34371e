/** @module-tag slow */
import { expect, test } from 'vitest';
import { scaledCaseCount } from '../dev/testing/cases.ts';
import { replayRecording, runSuites, type SuiteId } from './index.ts';
import { type Bug, createFigure2Cluster, type Variation } from './testing/figure-2-server.ts';

const CORRECT_VARIANTS: readonly Variation[][] = [
  ['noop', 'oneEntryPerMessage', 'lowersCommitIndex', 'skipsNoopInApply', 'backtracksOnEveryRejection'],
  ['replicatesOnlyWithHeartbeats', 'oneEntryPerMessage', 'votesByMessage', 'newTermResetsTimer'],
  ['emptyHeartbeats', 'leaderPersistsAtCommit', 'recordsLeaderAsVote'],
];

test.for(CORRECT_VARIANTS)('a correct implementation passes every suite: %$', { timeout: 600_000 }, (variations) => {
  const failure = runSuites(createFigure2Cluster(...variations), { seeds: { from: 1, to: scaledCaseCount(25) } });
  expect(failure?.header).toBeUndefined();
});

test('the first two suites pass without persistence', () => {
  expect(runSuites(createFigure2Cluster('neverPersists'), { suites: ['election', 'replication'] })).toBeNull();
});

const BUGS: readonly (readonly [Bug, SuiteId, check: string, ...Variation[]])[] = [
  ['votesTwice', 'election', 'oneVotePerTerm'],
  ['stepDownClearsVote', 'election', 'oneVotePerTerm'],
  ['countsDuplicateVotes', 'election', 'electedByMajority'],
  ['countsStaleVotes', 'election', 'electedByMajority'],
  ['halfIsMajority', 'election', 'electedByMajority'],
  ['needsAllVotes', 'election', 'leaderProgress'],
  ['leaderNeverStepsDown', 'election', 'leaderProgress'],
  ['heartbeatsStop', 'election', 'leaderProgress'],
  ['heartbeatKeepsElectionTimer', 'election', 'leaderProgress'],
  ['answersEveryReply', 'election', 'messageFlood'],
  ['deposedLeaderHasNoTimer', 'replication', 'leaderProgress'],
  ['noElectionRestriction', 'replication', 'electionRestriction'],
  ['comparesLogLengthOnly', 'replication', 'electionRestriction'],
  ['commitsOldTerm', 'replication', 'commitOnlyCurrentTerm'],
  ['commitsWithoutMajority', 'replication', 'commitRule'],
  ['countsStaleReplies', 'replication', 'commitRule'],
  ['keepsMatchIndex', 'replication', 'commitRule'],
  ['matchIndexFromOwnLog', 'replication', 'commitRule'],
  ['alwaysTruncates', 'replication', 'deleteOnlyConflicts'],
  ['acceptsOldTerm', 'replication', 'committedEntriesRemain'],
  ['neverTruncates', 'replication', 'stateMachineSafety'],
  ['ignoresPrevLogTerm', 'replication', 'stateMachineSafety'],
  ['commitsPastNewEntries', 'replication', 'stateMachineSafety', 'emptyHeartbeats'],
  ['neverBacktracks', 'replication', 'commitProgress'],
  ['appliesTwice', 'replication', 'applyCommitted'],
  ['neverPersists', 'persistence', 'persistence'],
  ['voteNotPersisted', 'persistence', 'persistence'],
  ['ownVoteNotPersisted', 'persistence', 'persistence'],
  ['logNotPersisted', 'persistence', 'persistence'],
  ['leaderLogNotPersisted', 'persistence', 'persistence'],
  ['commitsOldTerm', 'random', 'commitOnlyCurrentTerm'],
  ['noElectionRestriction', 'random', 'electionRestriction'],
];

test.for(BUGS)('finds and shrinks %s in the %s suite', ([bug, suite, check, ...variations]) => {
  const cluster = createFigure2Cluster(bug, ...variations);
  const { header, recording } = runSuites(cluster, { suites: [suite] })!;
  expect(header.failure.check).toBe(check);
  expect(header.faults.length).toBeLessThan(15);
  expect(replayRecording(cluster, header)?.recording).toBe(recording);
  expect(replayRecording(createFigure2Cluster(...variations), header)).toBeNull();
});
