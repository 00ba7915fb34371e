/**
 * The package offers the rules as one flat table, `rules`, in which a user can replace any function. This file maps the
 * table's released names to the rules that the handlers declare.
 */
import { READ_INDEX_RULES } from '../clients/read-index.ts';
import { CLIENT_REQUEST_RULES } from '../clients/requests.ts';
import { CLIENT_RESPONSE_RULES } from '../core/client-responses.ts';
import { DURABILITY_RULES } from '../core/durability.ts';
import { QUORUM_RULES } from '../core/quorum.ts';
import {
  activeRules,
  NO_OVERRIDES,
  overridesOf,
  type RuleGroup,
  type RuleOverrides,
  type RuleReplacement,
} from '../core/rules.ts';
import { DISABLED_RULE_IDS, DISABLED_RULES, type DisabledRuleId } from '../disabled-rules/index.ts';
import { CANDIDATE_RULES, NEW_LEADER_RULES } from '../elections/candidate.ts';
import { TRANSFER_RULES } from '../elections/leadership-transfer.ts';
import { PRE_VOTE_RULES } from '../elections/prevote.ts';
import { REQUEST_VOTE_RULES } from '../elections/voter.ts';
import { CATCH_UP_RULES } from '../membership/catch-up.ts';
import { MEMBERSHIP_CHANGE_RULES } from '../membership/changes.ts';
import { RECOVERY_RULES } from '../persistence/recovery.ts';
import { BACKTRACKING_RULES } from '../replication/backtracking.ts';
import { COMMIT_RULES } from '../replication/commitment.ts';
import { APPEND_ENTRIES_RULES, type AppendOutcome } from '../replication/follower.ts';
import { LEASE_RULES } from '../replication/heartbeat-rounds.ts';
import { REPLICATION_RULES } from '../replication/leader.ts';
import { TIMEOUT_NOW_RULES } from '../replication/timeout-now.ts';
import { CHECK_QUORUM_RULES } from '../roles/check-quorum.ts';
import { ELECTION_TIMER_RULES } from '../roles/election-timer.ts';
import { STICKINESS_RULES } from '../roles/leader-stickiness.ts';
import { TERM_RULES } from '../roles/terms.ts';
import { COMPACTION_RULES } from '../snapshots/compaction.ts';
import { INSTALL_SNAPSHOT_RULES } from '../snapshots/follower.ts';
import { TIMEOUT_RULES } from '../timeouts.ts';
import { releasedRuleId, type ReleasedRuleId } from '../disabled-rules/released-ids.ts';
import { overridesDisabling } from '../disabled-rules/overrides.ts';

const ruleAt = <Group extends RuleGroup, Name extends keyof Group & string>(group: Group, name: Name) => ({
  group,
  name,
});

const RULE_BY_RELEASED_NAME = {
  recovered: ruleAt(RECOVERY_RULES, 'recoveredState'),
  waitsForTerm: ruleAt(DURABILITY_RULES, 'pendingTermWrite'),
  waitsForLog: ruleAt(DURABILITY_RULES, 'pendingLogWrite'),
  ownCopy: ruleAt(COMMIT_RULES, 'ownMatchIndex'),
  ownVote: ruleAt(CANDIDATE_RULES, 'mayCountOwnVote'),
  adoptsTerm: ruleAt(TERM_RULES, 'adoptsTerm'),
  clearsVote: ruleAt(TERM_RULES, 'clearsVote'),
  leaderOfNewTerm: ruleAt(TERM_RULES, 'leaderOfNewTerm'),
  staleVote: ruleAt(CANDIDATE_RULES, 'isStaleResponse'),
  staleReply: ruleAt(REPLICATION_RULES, 'isStaleResponse'),
  yieldsToLeader: ruleAt(APPEND_ENTRIES_RULES, 'convertsToFollower'),
  campaigns: ruleAt(TIMEOUT_RULES, 'startsElection'),
  campaignTerm: ruleAt(CANDIDATE_RULES, 'electionTerm'),
  electionTimeout: ruleAt(ELECTION_TIMER_RULES, 'electionTimeout'),
  refusesOldCandidate: ruleAt(REQUEST_VOTE_RULES, 'isStaleRequest'),
  mayVote: ruleAt(REQUEST_VOTE_RULES, 'mayVoteFor'),
  upToDate: ruleAt(REQUEST_VOTE_RULES, 'isAtLeastAsUpToDate'),
  restartsTimerOnVote: ruleAt(REQUEST_VOTE_RULES, 'resetsElectionTimer'),
  ballot: ruleAt(CANDIDATE_RULES, 'voteAfterResponse'),
  quorum: ruleAt(QUORUM_RULES, 'quorumSize'),
  lastKeptIndex: ruleAt(NEW_LEADER_RULES, 'lastKeptIndex'),
  initialNextIndex: ruleAt(NEW_LEADER_RULES, 'initialNextIndex'),
  initialMatchIndex: ruleAt(NEW_LEADER_RULES, 'initialMatchIndex'),
  termOfPreVote: ruleAt(PRE_VOTE_RULES, 'termOfGrantedPreVote'),
  restartsTimerOnPreVote: ruleAt(PRE_VOTE_RULES, 'resetsElectionTimer'),
  mayLeadOn: ruleAt(CHECK_QUORUM_RULES, 'hasHeardFromMajority'),
  staysLoyal: ruleAt(STICKINESS_RULES, 'mayIgnoreRequest'),
  takesCommandDuring: ruleAt(TRANSFER_RULES, 'acceptsCommands'),
  isLevel: ruleAt(TIMEOUT_NOW_RULES, 'isUpToDate'),
  leadsOnRequest: ruleAt(TRANSFER_RULES, 'obeysTimeoutNow'),
  groups: ruleAt(QUORUM_RULES, 'quorumGroups'),
  counted: ruleAt(QUORUM_RULES, 'countedServers'),
  needsBoth: ruleAt(MEMBERSHIP_CHANGE_RULES, 'needsJointConsensus'),
  mayChangeAfter: ruleAt(MEMBERSHIP_CHANGE_RULES, 'isPreviousChangeCommitted'),
  mayChangeIn: ruleAt(MEMBERSHIP_CHANGE_RULES, 'hasCommittedInCurrentTerm'),
  mustCatchUp: ruleAt(CATCH_UP_RULES, 'mustCatchUp'),
  extendsRound: ruleAt(CATCH_UP_RULES, 'progressExtendsRound'),
  leadsOnRemoved: ruleAt(MEMBERSHIP_CHANGE_RULES, 'remainsLeaderAfterRemoval'),
  mayCampaign: ruleAt(ELECTION_TIMER_RULES, 'mayBecomeCandidate'),
  mayCompact: ruleAt(COMPACTION_RULES, 'mayCompact'),
  needsSnapshot: ruleAt(REPLICATION_RULES, 'needsSnapshot'),
  installs: ruleAt(INSTALL_SNAPSHOT_RULES, 'extendsPastCommitIndex'),
  keepsLog: ruleAt(INSTALL_SNAPSHOT_RULES, 'containsLastIncludedEntry'),
  takesPart: ruleAt(INSTALL_SNAPSHOT_RULES, 'isNextChunk'),
  refusesOldLeader: ruleAt(APPEND_ENTRIES_RULES, 'isStaleRequest'),
  restartsTimerOnAppend: ruleAt(APPEND_ENTRIES_RULES, 'resetsElectionTimer'),
  consistent: ruleAt(APPEND_ENTRIES_RULES, 'containsPrevEntry'),
  conflict: ruleAt(APPEND_ENTRIES_RULES, 'firstConflictIndex'),
  heldAlready: ruleAt(APPEND_ENTRIES_RULES, 'countEntriesAlreadyInLog'),
  followerCommitIndex: ruleAt(APPEND_ENTRIES_RULES, 'newCommitIndex'),
  conflictTerm: ruleAt(BACKTRACKING_RULES, 'conflictTerm'),
  conflictIndex: ruleAt(BACKTRACKING_RULES, 'conflictIndex'),
  takesCommand: ruleAt(CLIENT_REQUEST_RULES, 'acceptsCommands'),
  matchAfterSuccess: ruleAt(REPLICATION_RULES, 'matchIndexAfterSuccess'),
  staleRefusal: ruleAt(BACKTRACKING_RULES, 'isStaleRejection'),
  nextAfterRefusal: ruleAt(BACKTRACKING_RULES, 'nextIndexAfterRejection'),
  agreedIndex: ruleAt(QUORUM_RULES, 'highestMajorityIndex'),
  mayCommit: ruleAt(COMMIT_RULES, 'isFromCurrentTerm'),
  mayAnswer: ruleAt(CLIENT_RESPONSE_RULES, 'mayRespond'),
  logged: ruleAt(CLIENT_REQUEST_RULES, 'commandToLog'),
  mayReadIn: ruleAt(READ_INDEX_RULES, 'hasCommittedInCurrentTerm'),
  stillLeads: ruleAt(READ_INDEX_RULES, 'isLeadershipConfirmed'),
  mayLease: ruleAt(LEASE_RULES, 'mayUseLease'),
  waitsAfterRestart: ruleAt(RECOVERY_RULES, 'delaysVoteAfterRestart'),
  checksForOutdatedReplies: ruleAt(REPLICATION_RULES, 'checksForOutdatedReplies'),
  keepsVoteOnStepDown: ruleAt(TERM_RULES, 'keepsVoteOnStepDown'),
  configurationAfterInstall: ruleAt(INSTALL_SNAPSHOT_RULES, 'configurationAfterInstall'),
};
type ReleasedName = keyof typeof RULE_BY_RELEASED_NAME;
const RELEASED_NAMES = Object.keys(RULE_BY_RELEASED_NAME) as readonly ReleasedName[];

/** The package also has its own names for the values of one argument, the outcome in `restartsTimerOnAppend`. */
const RELEASED_OUTCOMES = { staleTerm: 'old', logMismatch: 'mismatch', accepted: 'taken' } as const;
const OUTCOME_BY_RELEASED_NAME = { old: 'staleTerm', mismatch: 'logMismatch', taken: 'accepted' } as const;

type FunctionAt<Rule> = Rule extends { group: infer Group; name: infer Name } ? Group[Name & keyof Group] : never;
type UnchangedRules = {
  readonly [Name in Exclude<ReleasedName, 'restartsTimerOnAppend'>]: FunctionAt<(typeof RULE_BY_RELEASED_NAME)[Name]>;
};

export interface Rules extends UnchangedRules {
  readonly restartsTimerOnAppend: (outcome: keyof typeof OUTCOME_BY_RELEASED_NAME) => boolean;
}

/** The correct rules, as published in the paper and the dissertation. */
export const rules: Rules = {
  ...(Object.fromEntries(RELEASED_NAMES.map((name) => [name, activeFunction(name, NO_OVERRIDES)])) as UnchangedRules),
  restartsTimerOnAppend: (outcome) => APPEND_ENTRIES_RULES.resetsElectionTimer(OUTCOME_BY_RELEASED_NAME[outcome]),
};

/** Returns the table with the given rules disabled, or `rules` itself if there are none. Ids of earlier releases work too. */
export function rulesWith(ids: readonly (DisabledRuleId | ReleasedRuleId)[]): Rules {
  if (ids.length === 0) return rules;
  const overrides = overridesDisabling(ids.map(currentRuleId));
  const replacedFunctions = RELEASED_NAMES.flatMap((name) => {
    const replacement = activeFunction(name, overrides);
    return replacement === activeFunction(name, NO_OVERRIDES) ? [] : [[name, replacement] as const];
  });
  return { ...rules, ...Object.fromEntries(replacedFunctions) };
}

const currentRuleId = (id: DisabledRuleId | ReleasedRuleId): DisabledRuleId =>
  DISABLED_RULE_IDS.find((current) => releasedRuleId(current) === id) ?? (id as DisabledRuleId);

function activeFunction(releasedName: ReleasedName, ruleOverrides: RuleOverrides): RuleGroup[string] {
  const { group, name } = RULE_BY_RELEASED_NAME[releasedName];
  return activeRules<RuleGroup>(group, { ruleOverrides })[name]!;
}

/** Maps each way of disabling a rule to the id of the Raft rule that it breaks. */
export const RULE_BY_DISABLED_RULE = Object.fromEntries(
  DISABLED_RULE_IDS.map((id) => [id, DISABLED_RULES[id].rule]),
) as {
  readonly [Id in DisabledRuleId]: (typeof DISABLED_RULES)[Id]['rule'];
};

const overridesByTable = new WeakMap<Rules, RuleOverrides>([[rules, NO_OVERRIDES]]);

/** Returns the overrides that make the handlers call the functions in `table`. */
export function overridesIn(table: Rules): RuleOverrides {
  let overrides = overridesByTable.get(table);
  if (overrides === undefined) {
    overrides = overridesOf(RELEASED_NAMES.map((name) => replacementFrom(table, name)));
    overridesByTable.set(table, overrides);
  }
  return overrides;
}

/** The function is looked up on each call, because a user may change the table between steps. */
function replacementFrom(table: Rules, releasedName: ReleasedName): RuleReplacement {
  const { group, name } = RULE_BY_RELEASED_NAME[releasedName];
  const callTable =
    releasedName === 'restartsTimerOnAppend'
      ? (outcome: AppendOutcome) => table.restartsTimerOnAppend(RELEASED_OUTCOMES[outcome])
      : (...args: never[]) => (table[releasedName] as RuleGroup[string])(...args);
  return { group, functions: { [name]: callTable } };
}
