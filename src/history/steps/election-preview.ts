/** Says how a server's election stands after a step, including what happened in that election before the step. */
import type { ServerId } from '#raft/core/types.ts';
import type { VoteDenialReason } from '#raft/elections/reports.ts';
import type { SimEvent } from '#sim/state/types.ts';
import { nodeOf } from '#sim/state/world.ts';
import { outcomesOf } from '../describe/event-row.ts';
import { becameLeader, eventOf, lastEventAtServer } from '../explain/lookup/events.ts';
import type { History } from '../record/history.ts';
import type { Moment } from '../record/moment.ts';
import { currentMoment } from '../record/navigation.ts';
import { denialReasonOf, summarizeElection } from './elections.ts';
import type { ElectionSummary } from './news.ts';
import { eventsBetween } from '../record/replay.ts';

export interface ElectionPreview {
  readonly election: ElectionSummary | null;
  /** Why servers have denied their votes in that election, by server. */
  readonly denials: Readonly<Record<ServerId, VoteDenialReason>>;
}

const startsRound = (event: SimEvent): boolean =>
  event.timer === 'election' || outcomesOf(event).some(({ what }) => what === 'startsElection');

/** The step began at `start`, and ends at the history's present. */
export function previewElection(history: History, start: Moment, candidate: ServerId): ElectionPreview {
  const { lastEventId } = nodeOf(history.world, candidate);
  const events = eventsBetween(history, start, currentMoment(history));
  const decisive = events.findLast((event) => event.server === candidate && becameLeader(event));
  const election = summarizeElection(events, decisive ?? eventOf(history, lastEventId)!);
  const firstId = Math.min(start.events, lastEventAtServer(history, lastEventId, startsRound)?.id ?? Infinity);
  const denials = eventsBetween(history, { ...start, events: firstId }, currentMoment(history))
    .filter(({ envelope, server }) => envelope?.from === candidate && !election.voters.includes(server))
    .flatMap((event) => outcomesOf(event).map((outcome) => [event.server, denialReasonOf(outcome)] as const))
    .filter((denial): denial is readonly [ServerId, VoteDenialReason] => denial[1] !== null);
  return { election, denials: Object.fromEntries(denials) };
}
