/** Reads why a server didn't grant a vote, whether it replied or ignored the request. */
import type { RuleReport } from '#raft/core/reports.ts';
import { type VoteDenialReason, voteDenialReasonOf } from '#raft/elections/reports.ts';
import { isIgnoredVoteRequest } from '#raft/roles/leader-stickiness.ts';

export const withheldVoteReasonOf = (report: RuleReport): VoteDenialReason | null =>
  isIgnoredVoteRequest(report) ? 'hearsLeader' : voteDenialReasonOf(report);
