/** The rules for PreVote, CheckQuorum and leader stickiness that can be disabled. */
import { replacing } from '../core/rules.ts';
import { PRE_VOTE_RULES } from '../elections/prevote.ts';
import { CHECK_QUORUM_RULES } from '../roles/check-quorum.ts';
import { STICKINESS_RULES } from '../roles/leader-stickiness.ts';
import type { DisabledRule } from './define.ts';

export const DISABLED_AVAILABILITY_RULES = {
  preVoteNamesOwnTerm: {
    rule: 'PV-3',
    referenceNumber: 'M36',
    requirementName: 'requirement that pre-votes carry the proposed term',
    replacement: replacing(PRE_VOTE_RULES, { termOfGrantedPreVote: (_proposedTerm, currentTerm) => currentTerm }),
  },
  preVoteResetsTimer: {
    rule: 'PV-4',
    referenceNumber: 'M37',
    requirementName: 'ban on resetting the timer for a pre-vote',
    replacement: replacing(PRE_VOTE_RULES, { resetsElectionTimer: () => true }),
  },
  leadsWithoutQuorum: {
    rule: 'CQ-1',
    referenceNumber: 'M32',
    requirementName: 'leader’s quorum check',
    replacement: replacing(CHECK_QUORUM_RULES, { hasHeardFromMajority: () => true }),
  },
  // Leader stickiness also makes a server ignore the target of a leadership transfer.
  ignoresTransferTarget: {
    rule: 'CQ-3',
    referenceNumber: 'M38',
    requirementName: 'exemption of leadership transfers from stickiness',
    replacement: replacing(STICKINESS_RULES, { mayIgnoreRequest: () => true }),
  },
} as const satisfies Record<string, DisabledRule>;
