/** Brings the single messages and the clients of a story's sequence figure into its stills. */
import { dataText } from '../../narration/core/names.ts';
import type { ServerId } from '../../raft/core/ids.ts';
import { clientCommandText } from '../../sim/state/command-text.ts';
import type { SimOperation } from '../../sim/state/operation.ts';
import type { EventId, MessageId, SimEvent } from '../../sim/state/types.ts';
import { essentialNote, note, recapNote } from '../still/notes.ts';
import type { Arc, ClientRow, Note, Party } from '../still/types.ts';
import { labelText } from './arrows.ts';
import type { Telling } from './tell.ts';
import { type Arrow, type Mark, nameOfParty, type Sequence } from './types.ts';

export interface SectionMessages {
  /** The messages that the section draws as arrows, and those that are still delayed. */
  readonly arcs: readonly Arc[];
  /** What those messages add to a server's other notes. */
  notesAt(server: ServerId, others: readonly Note[]): readonly Note[];
}

function fateOf({ isLost, part, holdup }: Arrow): Arc['fate'] {
  if (isLost) return 'lost';
  return part !== 'departure' ? 'arrived' : holdup && holdup !== 'in flight' ? 'delayed' : 'inFlight';
}

export function sectionMessagesOf({ sections, rows, serverNames }: Sequence): readonly SectionMessages[] {
  const underway = new Map<MessageId, Arrow>();
  return sections.map((_, section) => {
    const ended: Arrow[] = [];
    const arrivals = new Map<Party, Mark>();
    for (const { subject: arrow, marks } of rows.filter((row) => row.section === section)) {
      // After a change of role or term, what the server did earlier would contradict its symbol.
      for (const { party, state } of marks) if (state) arrivals.delete(party);
      // A crash loses the messages that were waiting at a paused server.
      for (const { message, to, holdup } of underway.values())
        if (holdup === 'waits' && marks.some(({ party, state }) => party === to && state?.status === 'down'))
          underway.delete(message);
      if (arrow?.kind !== 'arrow') continue;
      for (const mark of marks) if (mark.party === arrow.to) arrivals.set(mark.party, mark);
      if (arrow.part === 'departure') underway.set(arrow.message, arrow);
      else ended.push({ ...underway.get(arrow.message), ...arrow });
      if (arrow.part === 'arrival') underway.delete(arrow.message);
    }
    // Each link keeps its last message. Of the clients' messages, only the last request and response are drawn.
    const linkOf = ({ from, to }: Arrow): string => (from < 0 ? 'request' : to < 0 ? 'response' : `${from} ${to}`);
    const arrows = [...new Map([...ended, ...underway.values()].map((arrow) => [linkOf(arrow), arrow])).values()];

    function fateNote(arrow: Arrow): Note | [] {
      const fate = fateOf(arrow);
      // TimeoutNow comes with an election, whose arcs look the same.
      if (fate === 'arrived' && !arrow.holdup)
        return arrow.name === 'TimeoutNow'
          ? note('event', `gets TimeoutNow from ${nameOfParty(arrow.from, serverNames)}`)
          : [];
      const ending = arrow.holdup === 'waits' && fate === 'delayed' ? 'waits' : FATE_TEXTS[fate];
      const texts = [labelText(arrow), arrow.name].map(
        (name) => `${name} from ${nameOfParty(arrow.from, serverNames)} ${ending}`,
      );
      return essentialNote(fate === 'lost' ? 'fault' : 'routine', ...texts);
    }
    return {
      arcs: arrows.map((arrow) => ({
        from: arrow.from,
        to: arrow.to,
        name: arrow.name,
        isReply: arrow.isReply,
        fate: fateOf(arrow),
      })),
      notesAt(server, others) {
        const { notes = [], tags = [] } = arrivals.get(server) ?? {};
        const hasResult = others.some(({ topic }) => topic !== 'status' && topic !== 'log');
        return [
          ...arrows.filter(({ to }) => to === server).flatMap(fateNote),
          ...[...notes, ...tags].flatMap(([topic, text]) =>
            topic === 'progress' || topic === 'readIndex' || topic === 'lease' || (topic === 'arrival' && !hasResult)
              ? recapNote('other', 'event', text)
              : [],
          ),
        ];
      },
    };
  });
}

const FATE_TEXTS = {
  arrived: 'arrives late',
  lost: 'is lost',
  inFlight: 'is in flight',
  delayed: 'is delayed',
} as const;

const MAX_OPERATIONS = 2;

function operationText({ command, outcome, result, remark, retries }: SimOperation): string {
  const request = clientCommandText(command) + (retries > 0 ? ' (retried)' : '');
  if (outcome === 'pending') return `${request} … waits`;
  if (outcome !== 'done') return `${request} → ${outcome === 'unknown' ? 'outcome unknown' : 'gives up'}`;
  const hasValue = command['op'] === 'get' || command['op'] === 'increment';
  return `${request} → ${!hasValue ? 'OK' : remark === 'noValue' ? 'no value' : dataText(result)}`;
}

/** Each client's last operations before the event `end`. Those that have changed since `start` stand out. */
export function clientRowsOf(
  { replay, sequence, conflict }: Telling,
  start: EventId,
  end: EventId,
  isViolation: boolean,
): readonly ClientRow[] {
  const shownIds = new Set(sequence.rows.flatMap(({ operation }) => operation?.id ?? []));
  const latest = new Map<number, SimEvent>();
  for (const { event } of shownIds.size > 0 ? replay.events.slice(0, end) : [])
    if (event.operation && shownIds.has(event.operation.id)) latest.set(event.operation.id, event);
  const isWrong = ({ operation }: SimEvent): boolean => isViolation && conflict!.operationIds.includes(operation!.id);
  return sequence.parties
    .filter((party) => party < 0)
    .map((party) => {
      const notes = [...latest.values()]
        .filter(({ operation }) => operation!.client === -party)
        .filter((event, i, all) => i >= all.length - MAX_OPERATIONS || isWrong(event))
        .map((event) =>
          note(isWrong(event) ? 'fault' : event.id >= start ? 'event' : 'state', operationText(event.operation!)),
        );
      return { client: -party, notes: notes.length > 0 ? notes : [note('state', 'no request yet')] };
    });
}
