import { endsMessage } from '../network/message-end.ts';
import { messageKind } from '../network/message-kind.ts';
import type { MessageKind } from '../state/types.ts';
import { defineCondition } from './define.ts';
import { isAt, serverOrAny, SERVER } from './parts.ts';

/**
 * As the Events list calls them. Those to a client arrive at no server. `mismatch` stands for every refused append:
 * files have waited for a refusal by that name, whatever its reason.
 */
const KINDS = {
  voteRequest: 'a request for a vote',
  voteGranted: 'a vote',
  voteRefused: 'a refused vote',
  heartbeat: 'a heartbeat',
  append: 'an append',
  stored: 'an acknowledgement',
  mismatch: 'a refused append',
  snapshot: 'a part of a snapshot',
  snapshotPart: 'the answer to a part of a snapshot',
  preVoteRequest: 'a request for a pre-vote',
  preVoteGranted: 'a pre-vote',
  preVoteRefused: 'a refused pre-vote',
  timeoutNow: 'the word to start an election',
  readIndexRequest: 'a request for a readIndex',
  readIndexGranted: 'a readIndex',
  readIndexRefused: 'the refusal of a readIndex',
  clientRequest: 'a client’s request',
} as const satisfies Partial<Record<MessageKind, string>>;

export const messageArrives = defineCondition({
  id: 'messageArrives',
  params: [
    { name: 'kind', type: 'choice', label: 'Message', choices: Object.keys(KINDS), default: 'voteRequest' },
    SERVER,
  ],
  words: {
    label: 'a message arrives',
    sentence: ({ kind, server }) =>
      `${KINDS[kind as keyof typeof KINDS]} arrives at ${serverOrAny(server, 'a server')}`,
  },
  /** At a server that is paused as well, where it waits. */
  holds: (_, event, { kind, server }) => {
    const { envelope, lost } = event;
    if (envelope === null || lost !== null || event.server === 0 || !isAt(event, server)) return false;
    const arrived = messageKind(envelope);
    return endsMessage(event) && (arrived === 'oldTerm' ? 'mismatch' : arrived) === kind;
  },
});
