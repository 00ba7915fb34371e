/** What a majority has decided, and who made it up: the same question for an election and for a commit. */
import { changeIndexOf, configurationOf } from '../../raft/core/configuration.ts';
import { lastIndex } from '../../raft/core/log.ts';
import { withSlot } from '../../raft/core/state.ts';
import type { Configuration, Index, ServerId, Term } from '../../raft/core/types.ts';
import { advancesCommit, isCopyCount } from '../../raft/replication/commitment.ts';
import type { EventId, SimEvent } from '../state/types.ts';

export interface QuorumDecision {
  readonly kind: 'election' | 'commit';
  readonly event: EventId;
  /** The one that was elected, or that leads. */
  readonly server: ServerId;
  readonly term: Term;
  /** The last entry that was committed; 0 for an election. */
  readonly index: Index;
  /** Who had to agree, as the server saw it: not every server sees the same (MC-2). */
  readonly configuration: Configuration;
  /** Who did, members or not, in ascending order. */
  readonly agreed: readonly ServerId[];
}

/** What the event decided; null where it decided nothing. */
export function quorumDecisionIn(event: SimEvent): QuorumDecision | null {
  const { id, server, before, after } = event;
  if (before === null || after === null) return null;
  const decided = { event: id, server, term: after.persistent.currentTerm };
  if (before.volatile.role.name !== 'leader') {
    if (after.volatile.role.name !== 'leader') return null;
    return {
      ...decided,
      kind: 'election',
      index: 0,
      configuration: configurationUsedFor(event),
      agreed: votersIn(event),
    };
  }
  if (!leaderAdvancesCommit(event)) return null;
  const index = after.volatile.commitIndex;
  const agreed = matchIndexesIn(event).flatMap((match, other) => (other > 0 && match >= index ? [other] : []));
  return { ...decided, kind: 'commit', index, configuration: configurationUsedFor(event, index), agreed };
}

/** CM-1: whether a leader has committed something here, and was not told so. */
export const leaderAdvancesCommit = ({ fired }: Pick<SimEvent, 'fired'>): boolean => fired.some(advancesCommit);

/**
 * By server id: how far a leader knows that logs agree with its own. One that steps down with the very commit that ends its
 * time (MC-9) keeps nothing of its last news, which is in the event.
 */
export function matchIndexesIn({
  before,
  after,
  envelope,
}: Pick<SimEvent, 'before' | 'after' | 'envelope'>): readonly Index[] {
  const [was, is] = [before!.volatile.role, after!.volatile.role];
  if (is.name === 'leader') return is.matchIndex;
  if (was.name !== 'leader') return [];
  const { body } = envelope ?? {};
  if (body?.type === 'AppendEntriesResponse') return withSlot(was.matchIndex, envelope!.from, body.matchIndex);
  if (body?.type === 'InstallSnapshotResponse') return withSlot(was.matchIndex, envelope!.from, body.lastIncludedIndex);
  return withSlot(was.matchIndex, before!.id, lastIndex(after!.persistent.log));
}

/**
 * By which members the server judged its entry `index`, or with 0 a vote. A change that this very event has brought is
 * judged by its own, since it counts from the log on (MC-3); not so where changes count once applied.
 */
export function configurationUsedFor(
  { before, after, options, fired }: ServerTransition,
  index: Index = 0,
): Configuration {
  // With a voter less, the copies of older entries may be enough at once.
  const changesFirst =
    fired.find((report) => report.rule === 'MC-1' || isCopyCount(report))?.rule === 'MC-1' &&
    leaderAdvancesCommit({ fired });
  const own =
    index > 0 && options.membersAtApply !== true && (changesFirst || changeIndexOf(after!.persistent.log) <= index);
  return configurationOf(own ? after! : before!, options);
}
export type ServerTransition = Pick<SimEvent, 'before' | 'after' | 'options' | 'fired'>;

/** The vote that won is no longer among those that the leader keeps: it is the message's, or the server's own. */
function votersIn({ server, before, after, envelope }: SimEvent): readonly ServerId[] {
  const role = before!.volatile.role;
  const isSame = before!.persistent.currentTerm === after!.persistent.currentTerm;
  const earlier = isSame && role.name === 'candidate' ? role.votes.flatMap((vote, id) => (vote === 1 ? [id] : [])) : [];
  const last = envelope?.body.type === 'RequestVoteResponse' ? envelope.from : server;
  return [...new Set([...earlier, last])].sort((a, b) => a - b);
}
