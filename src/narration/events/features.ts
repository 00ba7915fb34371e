/**
 * Collects the text of all protocol features: a sentence for each outcome (one thing that a server or client did in an
 * event), and the explanations of the rules.
 */
import { CHECK_QUORUM_RULE_TEXT, CHECK_QUORUM_SENTENCES } from '../availability/check-quorum.ts';
import { STICKINESS_RULE_TEXT, STICKINESS_SENTENCES } from '../availability/leader-stickiness.ts';
import { PREVOTE_RULE_TEXT, PREVOTE_SENTENCES } from '../availability/prevote.ts';
import { TRANSFER_RULE_TEXT, TRANSFER_SENTENCES } from '../availability/transfer.ts';
import { CLIENT_SENTENCES } from '../clients/client.ts';
import { LEASE_RULE_TEXT, LEASE_SENTENCES } from '../clients/leases.ts';
import { READ_RULE_TEXT, READ_SENTENCES } from '../clients/reads.ts';
import { REQUEST_RULE_TEXT, REQUEST_SENTENCES } from '../clients/requests.ts';
import { SESSION_RULE_TEXT, SESSION_SENTENCES } from '../clients/sessions.ts';
import type { RuleNarrations } from '../core/rule-templates.ts';
import type { OutcomeSentenceWriters } from '../core/sentence.ts';
import { CANDIDATE_RULE_TEXT, CANDIDATE_SENTENCES } from '../elections/candidate.ts';
import { TERM_RULE_TEXT, TERM_SENTENCES } from '../elections/terms.ts';
import { VOTER_RULE_TEXT, VOTER_SENTENCES } from '../elections/voter.ts';
import { MEMBERSHIP_RULE_TEXT, MEMBERSHIP_SENTENCES } from '../membership/changes.ts';
import { PERSISTENCE_RULE_TEXT, PERSISTENCE_SENTENCES } from '../persistence/persistence.ts';
import { COMMITMENT_RULE_TEXT, COMMITMENT_SENTENCES } from '../replication/commitment.ts';
import { FOLLOWER_RULE_TEXT, FOLLOWER_SENTENCES } from '../replication/follower.ts';
import { LEADER_RULE_TEXT, LEADER_SENTENCES } from '../replication/leader.ts';
import { SNAPSHOT_RULE_TEXT, SNAPSHOT_SENTENCES } from '../snapshots/snapshots.ts';
import { SIMULATION_SENTENCES } from './simulation.ts';

/** Does not compile until every kind of outcome has a sentence. */
export const SENTENCES: OutcomeSentenceWriters = {
  ...PERSISTENCE_SENTENCES,
  ...TERM_SENTENCES,
  ...VOTER_SENTENCES,
  ...CANDIDATE_SENTENCES,
  ...FOLLOWER_SENTENCES,
  ...LEADER_SENTENCES,
  ...COMMITMENT_SENTENCES,
  ...PREVOTE_SENTENCES,
  ...CHECK_QUORUM_SENTENCES,
  ...STICKINESS_SENTENCES,
  ...TRANSFER_SENTENCES,
  ...SNAPSHOT_SENTENCES,
  ...MEMBERSHIP_SENTENCES,
  ...REQUEST_SENTENCES,
  ...READ_SENTENCES,
  ...LEASE_SENTENCES,
  ...SESSION_SENTENCES,
  ...CLIENT_SENTENCES,
  ...SIMULATION_SENTENCES,
};

export const RULE_TEXT: RuleNarrations = {
  ...PERSISTENCE_RULE_TEXT,
  ...TERM_RULE_TEXT,
  ...VOTER_RULE_TEXT,
  ...CANDIDATE_RULE_TEXT,
  ...FOLLOWER_RULE_TEXT,
  ...LEADER_RULE_TEXT,
  ...COMMITMENT_RULE_TEXT,
  ...PREVOTE_RULE_TEXT,
  ...CHECK_QUORUM_RULE_TEXT,
  ...STICKINESS_RULE_TEXT,
  ...TRANSFER_RULE_TEXT,
  ...SNAPSHOT_RULE_TEXT,
  ...MEMBERSHIP_RULE_TEXT,
  ...REQUEST_RULE_TEXT,
  ...READ_RULE_TEXT,
  ...LEASE_RULE_TEXT,
  ...SESSION_RULE_TEXT,
};
