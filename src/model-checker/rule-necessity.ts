/** "Is this rule needed?" For every rule that can be switched off: the search that shows it, or why none does. */
import { campaign, clientWrite } from './claims/claim.ts';
import type { ScriptedStep } from './engine/scripted-steps.ts';
import type { InitialCluster } from './engine/initial-cluster.ts';
import type { MutantId } from '../raft/index.ts';
import { type CheckId, checkOf } from '../sim/index.ts';
import { ELECTIONS_ONLY } from './bounds.ts';
import { runFrom } from './problems.ts';
import type { ModelCheckBounds, RuleNecessity, ModelCheckQuery } from './types.ts';

type ViolatedProperty = CheckId | 'linearizability';
type RuleBounds = Partial<ModelCheckBounds> & Pick<ModelCheckBounds, 'term'>;

/** Three new servers unless said. `after` must go the same way with all rules on. */
interface RuleStart extends Partial<InitialCluster> {
  readonly description?: string;
  readonly after?: readonly ScriptedStep[];
}

/** Made when it is asked for, since a start may have to be played. */
type Row = (rule: MutantId) => RuleNecessity;

/** `steps`: of the shortest run; a test searches for each. */
function breaks(
  falls: ViolatedProperty,
  steps: number,
  within: RuleBounds,
  { description = 'three new servers', after, ...start }: RuleStart = {},
): Row {
  return (rule) => {
    const isRead = falls === 'linearizability';
    const query: ModelCheckQuery = isRead ? { kind: 'staleRead' } : { kind: 'breaks', property: falls };
    const run = runFrom({ servers: 3, ...start, unsafe: [rule] }, after);
    const problem = { run, query, bounds: { ...ELECTIONS_ONLY, ...within, steps } };
    return {
      kind: 'search',
      problem,
      property: isRead ? 'Linearizability' : checkOf(falls).label,
      steps,
      from: description,
    };
  };
}

/** `shown`: a scenario of the library, or the file in `src` with the run that shows it. */
function notSearchable(kind: 'progress' | 'beyond', why: string, shown: string): Row {
  return () => (shown.endsWith('.ts') ? { kind, why, scenario: null, file: shown } : { kind, why, scenario: shown });
}

const IN_ONE_PART: RuleStart = { description: 'three new servers; a snapshot travels in one part', snapshotParts: 1 };
const AVAILABILITY_COUNTEREXAMPLES = 'raft/testing/availability-counterexamples.ts';
const TRAPS = 'raft/paper/traps.test.ts';
const NO_TIME = 'A read by lease can be stale. Leases rest on clocks, and the search has no time.';

const ROWS: Readonly<Record<MutantId, Row>> = {
  forgetsVote: breaks('electionSafety', 5, { term: 1, crashes: 1 }),
  forgetsTerm: breaks('electionSafety', 5, { term: 1, crashes: 1 }),
  losesTail: breaks('leaderCompleteness', 7, { term: 2, writes: 1, crashes: 1 }),
  countsLateVotes: breaks('electionSafety', 6, { term: 2, flights: 1 }),
  countsLateReplies: breaks(
    'commitRule',
    7,
    { term: 3, writes: 1 },
    {
      description: 'five servers; S2 has replaced S1 as leader, and an acknowledgement to S1 is still in flight',
      servers: 5,
      after: [
        ...campaign(1, 2, 3),
        ...clientWrite(1),
        ...clientWrite(1),
        { do: 'request', flight: { from: 1, to: 3 }, answer: 'late' },
        ...campaign(2, 4, 5),
        ...clientWrite(2),
      ],
    },
  ),
  votesTwice: breaks('electionSafety', 4, { term: 1 }),
  votesForAnyLog: breaks('leaderCompleteness', 6, { term: 2, writes: 1 }),
  comparesLength: breaks('leaderCompleteness', 10, { term: 3, writes: 2 }),
  comparesTerm: breaks('leaderCompleteness', 8, { term: 2, writes: 2 }),
  halfIsEnough: breaks('electionSafety', 4, { term: 1 }, { description: 'four new servers', servers: 4 }),
  acceptsOldLeader: breaks('leaderCompleteness', 10, { term: 3, writes: 2 }),
  skipsCheckOnHeartbeat: breaks('commitRule', 8, { term: 2, writes: 2 }),
  appendsUnchecked: breaks('logMatching', 8, { term: 2, writes: 2 }),
  keepsConflicts: breaks('commitRule', 7, { term: 2, writes: 2 }),
  truncatesAlways: breaks('leaderCompleteness', 8, { term: 2, writes: 1, flights: 1 }),
  commitsOwnEnd: breaks(
    'stateMachineSafety',
    12,
    { term: 4, writes: 1, flights: 1 },
    {
      description: 'the logs 1 1, 1 and 1; a message carries one entry',
      logs: ['1 1', '1', '1'],
      maxEntries: 1,
    },
  ),
  commitsByCount: breaks('leaderCompleteness', 14, { term: 4, writes: 2 }),
  installsOlder: breaks('applyOrder', 12, { term: 1, writes: 2, snapshots: 2, flights: 1 }, IN_ONE_PART),
  dropsLogForSnapshot: breaks('leaderCompleteness', 11, { term: 2, writes: 2, snapshots: 1, flights: 1 }, IN_ONE_PART),
  switchesDirectly: breaks('leaderCompleteness', 7, { term: 2, writes: 1, changes: 1 }),
  countsUnion: breaks('leaderCompleteness', 8, { term: 2, writes: 1, changes: 1 }),
  newMembersDecide: breaks('leaderCompleteness', 7, { term: 2, writes: 1, changes: 1 }),
  changesAgainAtOnce: breaks('leaderCompleteness', 7, { term: 2, writes: 1, changes: 2 }),
  changesBeforeCommit: breaks(
    'leaderCompleteness',
    6,
    { term: 3, changes: 2 },
    {
      description: 'four servers; S1 leads term 1 and S2 term 2',
      servers: 4,
      after: [...campaign(1, 2, 3), ...campaign(2, 3, 4)],
    },
  ),
  countsRemovedLeader: breaks('commitRule', 6, { term: 2, writes: 1, changes: 1 }),
  readsBeforeCommit: breaks('linearizability', 8, { term: 2, writes: 1, reads: 1 }),
  readsUnconfirmed: breaks(
    'linearizability',
    9,
    { term: 2, writes: 1, reads: 1 },
    { description: 'three new servers; a new leader appends a no-op', noop: true },
  ),

  countsUnwrittenCopy: notSearchable(
    'beyond',
    'A committed entry can be lost. That takes a slow disk, and the disks of the search write at once.',
    'raft/testing/safety-counterexamples.ts',
  ),
  executesRepeats: notSearchable(
    'beyond',
    'A write that is sent again is executed twice. The clients of the search send each write once.',
    'sessions-ignored',
  ),
  leasesWithoutLoyalty: notSearchable('beyond', NO_TIME, 'lease-without-loyalty'),
  votesAfterRestart: notSearchable('beyond', NO_TIME, 'lease-restarted-voter'),

  ignoresTermOfReplies: notSearchable(
    'progress',
    'A leader whose term is over leads on in vain.',
    'raft/paper/mutants.test.ts',
  ),
  wantsLongerLog: notSearchable('progress', 'Where all logs are equal, nobody is elected.', TRAPS),
  timerHearsRefusals: notSearchable('progress', 'A server that cannot win keeps the others from trying.', TRAPS),
  fixedTimeouts: notSearchable('progress', 'Servers can tie again and again.', 'model-checker/rule-necessity.test.ts'),
  lowersCommitIndex: notSearchable(
    'progress',
    'A follower forgets that an entry is committed, though it has applied it.',
    'commit-index-falls',
  ),
  refusesBelowSnapshot: notSearchable(
    'progress',
    'A follower refuses entries that fit, and its leader steps back in vain.',
    AVAILABILITY_COUNTEREXAMPLES,
  ),
  preVoteNamesOwnTerm: notSearchable(
    'progress',
    'A yes to a pre-vote is not counted, so no election begins.',
    AVAILABILITY_COUNTEREXAMPLES,
  ),
  timerHearsPreVotes: notSearchable(
    'progress',
    'A server that cannot win keeps the others from asking.',
    AVAILABILITY_COUNTEREXAMPLES,
  ),
  leadsUnheard: notSearchable(
    'progress',
    'A leader that hears nobody keeps the others from electing one.',
    AVAILABILITY_COUNTEREXAMPLES,
  ),
  ignoresSuccessor: notSearchable('progress', 'A transfer costs as much as a crash.', 'transfer-ignored'),
  resignsEarly: notSearchable(
    'progress',
    'A removed leader is elected again and again, and steps down each time.',
    'remove-leader-too-early',
  ),
  addsBehind: notSearchable('progress', 'A new voter holds up every commit until it has the log.', 'added-behind'),
};

export const getRuleNecessity = (rule: MutantId): RuleNecessity => ROWS[rule](rule);

/** The levels of "Break it", from four steps to Figure 8. */
export const BREAK_IT_LEVELS: readonly MutantId[] = [
  'votesTwice',
  'halfIsEnough',
  'forgetsVote',
  'votesForAnyLog',
  'losesTail',
  'keepsConflicts',
  'comparesTerm',
  'countsLateVotes',
  'truncatesAlways',
  'comparesLength',
  'acceptsOldLeader',
  'commitsByCount',
];
