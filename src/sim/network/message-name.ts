/** What a message is called where something is done to it; its number says nothing to a reader. */
import type { ServerId } from '../../raft/core/types.ts';
import { FIRST_CLIENT } from '../commands/params.ts';
import { CLIENT, type MessageKind, type MessageSummary } from '../state/types.ts';

const NOUNS: Readonly<Record<MessageKind, string>> = {
  voteRequest: 'vote request',
  voteGranted: 'vote',
  voteRefused: 'refusal',
  heartbeat: 'heartbeat',
  append: 'append',
  stored: 'answer',
  mismatch: 'refusal',
  oldTerm: 'refusal',
  snapshot: 'snapshot',
  snapshotPart: 'answer',
  preVoteRequest: 'pre-vote request',
  preVoteGranted: 'pre-vote',
  preVoteRefused: 'refusal',
  timeoutNow: 'call to lead',
  readIndexRequest: 'readIndex request',
  readIndexGranted: 'readIndex',
  readIndexRefused: 'refusal',
  clientRequest: 'request',
  clientAnswer: 'answer',
};

const end = (id: ServerId, client = FIRST_CLIENT): string => (id === CLIENT ? `C${client}` : `S${id}`);

/** "S1’s vote request to S4", "S3’s vote for S1". */
export function messageName({ kind, from, to, client }: MessageSummary): string {
  return `${end(from, client)}’s ${NOUNS[kind]} ${kind === 'voteGranted' || kind === 'preVoteGranted' ? 'for' : 'to'} ${end(to, client)}`;
}

/** Where there is little room: "S1’s request". */
export function shortMessageName({ kind, from, client }: MessageSummary): string {
  return `${end(from, client)}’s ${NOUNS[kind].replace('vote ', '')}`;
}
