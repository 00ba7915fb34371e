/** The accessible names of servers and messages. */
import { NOBODY } from '../../raft/core/ids.ts';
import type { ServerId } from '../../raft/core/types.ts';
import type { Micros } from '../../sim/state/types.ts';
import { CLIENT } from '../../sim/state/types.ts';
import { STATE_TEXT, type StateMessages } from './state-text.ts';
import {
  type ClusterView,
  type MessageView,
  quorumStatusForServer,
  type ServerView,
  serversThatVotedFor,
} from './cluster-view.ts';

/**
 * `cluster` determines the quorum that the server needs. `timeoutFractionLeft` is null if the election timer is not
 * running.
 */
export function serverAccessibleName(
  server: ServerView,
  cluster: Pick<ClusterView, 'serverCount' | 'membership' | 'disabledRules'>,
  timeoutFractionLeft: number | null,
  { nameParts }: StateMessages = STATE_TEXT,
): string {
  const { id, role, status, currentTerm, votedFor } = server;
  const quorumStatusOf = (agreeingServers: readonly ServerId[]) => quorumStatusForServer(cluster, id, agreeingServers);
  const facts = [
    `S${id}`,
    nameParts.status[server.isPausedWithClockRunning ? 'stalled' : status],
    status === 'down' ? '' : nameParts.role[role],
    nameParts.term(currentTerm),
    role === 'candidate' && status !== 'down'
      ? nameParts.votes(quorumStatusOf(serversThatVotedFor(server)), 'vote')
      : '',
    role === 'preCandidate' ? nameParts.votes(quorumStatusOf(serversThatVotedFor(server)), 'pre-vote') : '',
    server.respondedServers ? nameParts.recentContact(quorumStatusOf(server.respondedServers)) : '',
    server.transferee ? nameParts.transferring(server.transferee) : '',
    ...(server.outgoingSnapshots ?? []).map(({ to, chunkNumber, chunkCount }) =>
      nameParts.sendingChunk(to, chunkNumber, chunkCount),
    ),
    role === 'follower' && votedFor !== NOBODY ? nameParts.votedFor(votedFor) : '',
    timeoutFractionLeft === null ? '' : nameParts.timeoutLeft(Math.round(timeoutFractionLeft * 100)),
    server.pendingReads ? nameParts.reads(server.pendingReads) : '',
    server.clockRate ? nameParts.clockRate(server.clockRate) : '',
    nameParts.lastLogIndex(server.lastIndex),
    // The view keeps a crashed server's commitIndex for drawing, but the server has lost it.
    status === 'down' ? '' : nameParts.commitIndex(server.commitIndex),
  ];
  return `${facts.filter(Boolean).join(', ')}.`;
}

/** `now` is null during playback, when the remaining time would be out of date before it is read. */
export function messageAccessibleName(
  message: MessageView,
  now: Micros | null,
  { nameParts }: StateMessages = STATE_TEXT,
): string {
  const endpointName = (id: ServerId) => (id === CLIENT ? nameParts.client(message.client) : `S${id}`);
  const facts = [
    nameParts.fromTo(
      message.requestKind ? nameParts.clientRequestKind[message.requestKind] : nameParts.message[message.kind],
      endpointName(message.from),
      endpointName(message.to),
    ),
    message.term > 0 ? nameParts.term(message.term) : '',
    // `count` is the number of entries in an AppendEntries, or the matchIndex in a successful reply.
    message.count > 0 ? nameParts.count(message.kind, message.count) : '',
    message.fate === 'held'
      ? nameParts.held
      : message.fate === 'lose'
        ? nameParts.willBeLost
        : now === null
          ? ''
          : nameParts.arrives(Math.max(0, message.deliverAt - now)),
  ];
  return `${facts.filter(Boolean).join(', ')}.`;
}
