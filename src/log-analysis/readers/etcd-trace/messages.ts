/**
 * Describes the messages in a trace of etcd's Raft library in the terms of Figure 2, and pairs each receipt with its
 * send.
 */
import { getOrCreate } from '../../../linearizability/collections.ts';
import type { Observation, ObservedMessage } from '../../observation.ts';
import type { TraceMessage } from './trace-event.ts';

type Content = Pick<ObservedMessage, 'type' | 'fields'>;

/** The id is assigned when the messages of a run are paired. */
export type UnpairedMessage = Omit<ObservedMessage, 'id'> & { id: number };

const UNASSIGNED_ID = -1;

function describeContent({ type, term, index, logTerm, entries, commit, reject }: TraceMessage): Content {
  const content = (name: string, fields: Record<string, number | boolean>): Content => ({
    type: name,
    fields: Object.entries({ term, ...fields }).map(([field, value]) => [field, String(value)]),
  });
  switch (type) {
    case 'MsgVote':
      return content('RequestVote', { lastLogIndex: index, lastLogTerm: logTerm });
    case 'MsgVoteResp':
      return content('RequestVoteReply', { voteGranted: reject !== true });
    case 'MsgApp':
      return content('AppendEntries', { prevLogIndex: index, prevLogTerm: logTerm, entries, leaderCommit: commit });
    case 'MsgAppResp':
      return content('AppendEntriesReply', { success: reject !== true, index });
    case 'MsgHeartbeat':
      return content('Heartbeat', { leaderCommit: commit });
    case 'MsgHeartbeatResp':
      return content('HeartbeatReply', {});
    case 'MsgSnap':
      return content('InstallSnapshot', { lastIncludedIndex: entries });
    default:
      return content(type, {});
  }
}

/** Messages with the same content share their `fields`, which saves memory and identifies the content. */
export function createMessageConverter(): (message: TraceMessage) => UnpairedMessage {
  const contents = new Map<string, Content>();
  return (message) => {
    const { type, term, index, logTerm, entries, commit, reject, from, to } = message;
    const key = `${type} ${term} ${index} ${logTerm} ${entries} ${commit} ${reject === true}`;
    return { id: UNASSIGNED_ID, from, to, ...getOrCreate(contents, key, () => describeContent(message)) };
  };
}

interface Transmission {
  readonly message: UnpairedMessage;
  readonly observation: Observation;
}

/** A trace has no message ids, so equal messages between the same servers are paired in order. */
export function pairMessages(observations: readonly Observation[]): void {
  const links = new Map<Content['fields'], Map<string, { sends: Transmission[]; receipts: Transmission[] }>>();
  let nextId = 0;
  for (const observation of observations) {
    const { event } = observation;
    if (event?.type !== 'messages') continue;
    const message: UnpairedMessage = event.received ?? event.sent[0]!;
    message.id = nextId++;
    const byServers = getOrCreate(links, message.fields, () => new Map());
    const link = getOrCreate(byServers, `${message.from} ${message.to}`, () => ({ sends: [], receipts: [] }));
    (event.received === null ? link.sends : link.receipts).push({ message, observation });
  }
  for (const byServers of links.values()) {
    for (const { sends, receipts } of byServers.values()) pairInOrder(sends, receipts);
  }
}

/** Only lines of one file share a clock. Between files, a send can't be shown to come first or second. */
function compareTimes({ observation: a }: Transmission, { observation: b }: Transmission): number {
  return a.file === b.file && a.time !== null && b.time !== null ? a.time - b.time : NaN;
}

function pairInOrder(sends: readonly Transmission[], receipts: readonly Transmission[]): void {
  let next = 0;
  receipts.forEach((receipt, position) => {
    // If more messages were sent than received, the older ones are the lost ones.
    while (sends.length - next > receipts.length - position && compareTimes(sends[next + 1]!, receipt) <= 0) next++;
    const send = sends[next];
    if (send === undefined || compareTimes(send, receipt) > 0) return;
    receipt.message.id = send.message.id;
    next++;
  });
}
