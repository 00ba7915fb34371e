/** The accessible names of servers and messages. */
import type { ServerId } from '../../raft/core/types.ts';
import type { Micros } from '../../sim/state/types.ts';
import { STATE_TEXT, type StateMessages } from './state-text.ts';
import { type MessageView, type ServerView, votersFor } from './cluster-view.ts';

/**
 * `quorum` is the number of votes that a candidate needs. `timeoutFractionLeft` is null if the election timer is not
 * running.
 */
export function serverAccessibleName(
  server: ServerView,
  quorum: number,
  timeoutFractionLeft: number | null,
  { names }: StateMessages = STATE_TEXT,
): string {
  const { id, role, status, currentTerm, votedFor } = server;
  const facts = [
    `S${id}`,
    // A stalled server is paused, but its clock keeps running.
    names.status[server.stalled ? 'stalled' : status],
    status === 'down' ? '' : names.role[role],
    names.term(currentTerm),
    role === 'candidate' && status !== 'down' ? names.votes(votersFor(server).length, quorum) : '',
    role === 'preCandidate' ? names.preVotes(votersFor(server).length, quorum) : '',
    // `heard` lists the servers that have replied to a leader since its last quorum check.
    server.heard ? names.heard(server.heard.length, quorum) : '',
    server.transferee ? names.transferring(server.transferee) : '',
    ...(server.sending ?? []).map(({ to, part: chunkNumber, of: chunkCount }) =>
      names.sends(to, chunkNumber, chunkCount),
    ),
    role === 'follower' && votedFor !== 0 ? names.votedFor(votedFor) : '',
    timeoutFractionLeft === null ? '' : names.timer(Math.round(timeoutFractionLeft * 100)),
    server.reads ? names.reads(server.reads) : '',
    server.clockRate ? names.clockRate(server.clockRate) : '',
    names.logTo(server.lastIndex),
    // The view keeps a crashed server's commitIndex for drawing, but the server has lost it (PS-4).
    status === 'down' ? '' : names.committedTo(server.commitIndex),
  ];
  return `${facts.filter(Boolean).join(', ')}.`;
}

export function messageAccessibleName(
  message: MessageView,
  now: Micros,
  { names }: StateMessages = STATE_TEXT,
): string {
  const endpointName = (id: ServerId) => (id === 0 ? names.client(message.client) : `S${id}`);
  const facts = [
    names.fromTo(
      // `asks` is set if a client's request is a read or a session request.
      message.asks ? names.asks[message.asks] : names.message[message.kind],
      endpointName(message.from),
      endpointName(message.to),
    ),
    message.term > 0 ? names.term(message.term) : '',
    // `count` is the number of entries in an AppendEntries, or the matchIndex in a successful reply.
    message.count > 0 ? names.count(message.kind, message.count) : '',
    message.fate === 'held'
      ? names.held
      : message.fate === 'lose'
        ? names.willBeLost
        : names.arrives(Math.max(0, message.deliverAt - now)),
  ];
  return `${facts.filter(Boolean).join(', ')}.`;
}
