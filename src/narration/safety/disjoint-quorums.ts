/** Why a safety property fell: the two quorums that should have met, as sentences and as rows to draw (Figure 10). */
import { allVotersIn } from '../../raft/core/configuration.ts';
import type { Index, ServerId } from '../../raft/core/types.ts';
import type { QuorumDecision } from '../../sim/analysis/quorum-decisions.ts';
import type { QuorumConflict, QuorumOverlap, OverlapFailure } from '../../history/explain/types.ts';
import { serversText } from '../../sim/util/english.ts';
import { type QuorumRow, quorumRows } from '../membership/quorums.ts';

export interface DisjointQuorumsText {
  /** "Two majorities that do not meet". */
  readonly title: string;
  /** "A majority of S1–3 elected S2." "A majority of S1–5 elected S4." "No server is in both." */
  readonly sentences: readonly string[];
  readonly decisions: readonly DecisionText[];
  /** All whom at least one of the decisions asked, in ascending order: the columns. */
  readonly servers: readonly ServerId[];
  /** Nobody where the quorums do not meet; else each with what became of its word. */
  readonly both: readonly { readonly server: ServerId; readonly text: string }[];
}
export interface DecisionText {
  readonly decision: QuorumDecision;
  /** "for S2", "for S2's entry 3". */
  readonly name: string;
  /** Two while old and new members must both agree. */
  readonly rows: readonly QuorumRow[];
}

export function disjointQuorumsText({ violation, decisions, overlap }: QuorumConflict): DisjointQuorumsText {
  const texts = decisions.map((decision): DecisionText => ({
    decision,
    name:
      decision.kind === 'election' ? `for S${decision.server}` : `for S${decision.server}'s entry ${violation.index}`,
    rows: quorumRows(decision.configuration, decision.agreed),
  }));
  const asked = decisions.flatMap(({ configuration }) => allVotersIn(configuration));
  return {
    title: titleOf(texts, overlap),
    sentences: [
      ...texts.map((text) => decided(text, violation.index)),
      ...(texts.length === 1 ? [] : meeting(overlap)),
    ],
    decisions: texts,
    servers: [...new Set(asked)].sort((a, b) => a - b),
    both: overlap.map(({ server, because }) => ({ server, text: IN_VAIN[because] })),
  };
}

const isMajority = ({ rows }: DecisionText): boolean => rows.every(({ agreed, needed }) => agreed.length >= needed);

function titleOf(texts: readonly DecisionText[], both: readonly QuorumOverlap[]): string {
  if (!texts.every(isMajority)) return 'Decided without a majority';
  return both.length === 0 ? 'Two majorities that do not meet' : 'Two majorities that meet in vain';
}

/** "A majority of S1–3 elected S2."; "Only 1 of S2–4 stored S1's entry 3, and 2 must." */
function decided({ decision, rows }: DecisionText, index: Index): string {
  const did =
    decision.kind === 'election' ? `elected S${decision.server}` : `stored S${decision.server}'s entry ${index}`;
  const short = rows.find(({ agreed, needed }) => agreed.length < needed);
  if (short !== undefined)
    return `Only ${short.agreed.length} of ${serversText(short.members)} ${did}, and ${short.needed} must.`;
  return `A majority of ${rows.map(({ members }) => serversText(members)).join(' and a majority of ')} ${did}.`;
}

function meeting(both: readonly QuorumOverlap[]): readonly string[] {
  if (both.length === 0) return ['No server is in both.'];
  return both.map(({ server, because }) => `S${server} is in both: ${IN_VAIN[because]}.`);
}

const IN_VAIN: Readonly<Record<OverlapFailure, string>> = {
  votedTwice: 'it voted twice',
  notVoted: 'its vote was counted, and never given',
  neverHad: 'its copy was counted, and never there',
  newerLog: 'it had the entry, and voted for a newer log without it',
  olderLog: 'it had the entry, and voted for an older log without it',
  lostEntry: 'it had the entry no more when it voted',
  votedBefore: 'it voted before it had the entry',
  replacedEntry: 'it put one entry in the place of the other',
};
