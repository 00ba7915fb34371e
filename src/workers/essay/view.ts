/** Builds the scenes of an ordinary board, and relabels them as a sale of seats. */
import type { RecordedPosition, StepwiseBoard } from '../../board/types.ts';
import type { SaleBoard } from '../../content/essay/types.ts';
import type { Focus } from '../../formats/focus.ts';
import { eventsFrom, type Moment, worldAt } from '../../history/index.ts';
import type { LogCell } from '../../sim/analysis/log-cell.ts';
import type { SimEvent } from '../../sim/index.ts';
import { buildBoardView } from '../simulation/board/view.ts';
import type { SceneMessage } from '../simulation/scene/messages.ts';
import type { Scene, SceneMark } from '../simulation/scene/types.ts';
import { bookingsOnlyIn, buyerOfCommand, includesBooking, ticketsIn } from './bookings.ts';
import type { SaleView, Ticket } from './protocol.ts';
import { describeSaleMove } from './result-text.ts';

const MESSAGE_NAMES: Partial<Record<SceneMessage['kind'], string>> = {
  appendEntries: 'Copy',
  heartbeat: 'Update',
  requestVote: 'Vote?',
};
/** With more seats, a cell has no room for an erased booking beside the new one. */
const MAX_SEATS_WITH_ERASED = 3;

export function buildSaleView(
  board: SaleBoard,
  stepwiseBoard: StepwiseBoard,
  [previous, position]: readonly [RecordedPosition, RecordedPosition],
  erasedSince: number,
): SaleView {
  const { history, isSolved, lastMoveStart, lastEvents, options } = position;
  const moves = position.moves.map(({ id }) => id);
  const events = [...eventsFrom(history, 0)];
  const tickets = ticketsIn(events);
  const oldTickets = ticketsIn(events.filter(({ id }) => id < lastMoveStart.events));
  const serversAt = (moment: Moment) => worldAt(history, moment).nodes.map(({ server }) => server);
  const lastMove = position.moves.at(-1);
  const result = lastMove
    ? describeSaleMove({
        board,
        move: lastMove.id,
        before: serversAt(lastMoveStart),
        after: serversAt(lastMove.end),
        events: lastEvents,
        newTickets: tickets.slice(oldTickets.length),
      })
    : '';
  const recentEvents = events.slice((position.moves[erasedSince - 1]?.end ?? position.start).events);
  const focus: Focus = {
    views: ['cluster', 'logs'],
    hidesCommitLabels: true,
    ...(board.hidesTerms && { hidesTerms: true }),
  };
  const { stages } = buildBoardView(stepwiseBoard, position, previous, focus);
  const scenes = stages.map(({ scene }, i) =>
    i < stages.length - 1 ? relabel(scene, oldTickets, []) : relabel(scene, tickets, recentEvents),
  );
  return { moves, result, isSolved, tickets, options, scenes };
}

/** A booking is drawn as committed if it has a ticket, and the bookings of a seat with two tickets are marked. */
function relabel(scene: Scene, tickets: readonly Ticket[], recentEvents: readonly SimEvent[]): Scene {
  const entries = scene.logs.entries.map(({ isCommitStatusUnknown: _, ...entry }) => {
    const command = buyerOfCommand(entry.command);
    return { ...entry, command, committed: includesBooking(tickets, entry.index, command) };
  });
  const doubleSales = tickets
    .filter((ticket) => tickets.some((other) => other !== ticket && other.seat === ticket.seat))
    .map(({ server, seat }): SceneMark => ({ server, index: seat, kind: 'violation' }));
  const showsErased = scene.logs.longestLogLength <= MAX_SEATS_WITH_ERASED;
  return {
    ...scene,
    logs: { ...scene.logs, entries },
    logDetails: scene.logDetails.map((details, i) => ({
      ...details,
      conflictingApplication: null,
      deletedEntries: showsErased ? erasedAt(i + 1, recentEvents) : [],
    })),
    messages: scene.messages.map((message) => ({ ...message, name: nameOf(message, scene.messages) })),
    marks:
      doubleSales.length > 0
        ? doubleSales.filter((mark, i) => doubleSales.findIndex(({ server }) => server === mark.server) === i)
        : (scene.marks ?? []),
  };
}

/** Two messages between the same servers cover both arrows, so each names its receiver. */
function nameOf({ kind, from, to }: SceneMessage, messages: readonly SceneMessage[]): string {
  const name = MESSAGE_NAMES[kind] ?? 'Reply';
  return messages.some((other) => other.from === to && other.to === from) ? `To S${to}: ${name}` : name;
}

/** The latest come first, because a cell shows only one. */
const erasedAt = (server: number, events: readonly SimEvent[]): readonly LogCell[] =>
  events
    .flatMap(({ before, after }) => (before?.id === server && after ? bookingsOnlyIn(before, after) : []))
    .toReversed()
    .map(({ seat, term, buyer }) => ({
      index: seat,
      term,
      command: buyer,
      kind: 'command',
      committed: false,
      isOnMajority: false,
      willBeOverwritten: false,
    }));
