/** The messages of a trace or a recording, as arrows and in detail. */
import type { ObservedMessage } from '../../../log-analysis/observation.ts';
import { shorten } from '../display-text.ts';
import { changeAt, ROUTINE_RANK, type RunIndex } from './run-index.ts';
import type { MessageArrow, MessageDetail, RunMoment } from './types.ts';

const MAX_ARROWS = 600;
const MAX_DETAILS = 20;
const MAX_FIELDS = 20;
const MAX_TEXT_LENGTH = 200;

const shortenText = (text: string): string => shorten(text, MAX_TEXT_LENGTH);

/**
 * Returns the messages that the observations from `first` to before `end` send or receive, or null if there are too
 * many. A duplicated message has an arrow for each time it is received.
 */
export function arrowsBetween(
  { run, tracks, rowOf, ranks, sends, receipts }: RunIndex,
  first: number,
  end: number,
  positionOf: (observation: number) => number,
): MessageArrow[] | null {
  const arrows: MessageArrow[] = [];
  function add({ id, from, to, type, loss }: ObservedMessage, receipt: number | undefined): void {
    const send = sends.get(id);
    const [fromRow, toRow] = [rowOf(from), rowOf(to)];
    if (send === undefined || fromRow < 0 || toRow < 0 || fromRow === toRow) return;
    arrows.push({
      fromRow,
      toRow,
      sentAt: positionOf(send),
      receivedAt: receipt === undefined ? null : positionOf(receipt),
      isLost: receipt === undefined && loss !== undefined,
      term: changeAt(tracks[fromRow]!.roles, send)!.term,
      isRoutine: !/vote/i.test(type) && ranks[send] === ROUTINE_RANK && ranks[receipt ?? send] === ROUTINE_RANK,
      sendObservation: send,
      receiveObservation: receipt ?? null,
    });
  }
  for (let i = first; i < end && arrows.length <= MAX_ARROWS; i++) {
    const { event } = run.observations[i]!;
    if (event?.type !== 'messages') continue;
    if (event.received) add(event.received, i);
    for (const message of event.sent) {
      const receipt = receipts.get(message.id);
      if (receipt === undefined || receipt >= end) add(message, receipt);
    }
  }
  return arrows.length > MAX_ARROWS ? null : arrows;
}

export function messagesAt(
  { run, labelOf, sends, receipts }: RunIndex,
  observation: number,
): Pick<RunMoment, 'messages' | 'omittedMessages'> {
  const { event } = run.observations[observation]!;
  if (event?.type !== 'messages') return { messages: [], omittedMessages: 0 };
  function describe(message: ObservedMessage, direction: MessageDetail['direction']): MessageDetail {
    const otherEnd = (direction === 'sent' ? receipts : sends).get(message.id);
    return {
      direction,
      type: shortenText(message.type),
      fields: message.fields.slice(0, MAX_FIELDS).map(([name, value]) => [shortenText(name), shortenText(value)]),
      peer: labelOf(direction === 'sent' ? message.to : message.from),
      otherEnd: otherEnd === undefined ? null : { observation: otherEnd, line: run.observations[otherEnd]!.line },
      loss: otherEnd === undefined && message.loss !== undefined ? shortenText(message.loss) : null,
    };
  }
  return {
    messages: [
      ...(event.received ? [describe(event.received, 'received')] : []),
      ...event.sent.slice(0, MAX_DETAILS).map((message) => describe(message, 'sent')),
    ],
    omittedMessages: Math.max(0, event.sent.length - MAX_DETAILS),
  };
}
