/** Describes an event's input, but not its consequences, by dispatching to the protocol feature that handles it. */
import type { Server, TimerKind } from '../../raft/core/types.ts';
import { clientOfMessage, messageKind } from '../../sim/network/message-kind.ts';
import type { Envelope } from '../../sim/state/envelope.ts';
import { CLIENT, EventMark, type SimEvent } from '../../sim/state/types.ts';
import { quorumCheckHappenings } from './availability/check-quorum.ts';
import { silenceHappenings, stickinessHappenings } from './availability/leader-stickiness.ts';
import { preCampaignHappenings, preVoteRequestHappenings, preVoteResponseHappenings } from './availability/prevote.ts';
import { timeoutNowHappenings, transferTimeoutHappenings } from './availability/transfer.ts';
import { clientHappenings } from './clients/client.ts';
import { readIndexResponseHappenings } from './clients/reads.ts';
import { clientRequestHappenings } from './clients/requests.ts';
import { electionTimeoutHappenings, voteRequestHappenings, voteResponseHappenings } from './elections/elections.ts';
import type { Happening } from './happening.ts';
import { appendRequestHappenings } from './replication/follower.ts';
import { appendResponseHappenings, heartbeatHappenings } from './replication/leader.ts';
import { snapshotRequestHappenings, snapshotResponseHappenings } from './snapshots/snapshots.ts';

export function inputHappenings(event: SimEvent): Happening[] {
  const { kind, envelope, timer, marks, lost, operation, before, after } = event;
  if (operation !== null || envelope?.to === CLIENT) return clientHappenings(event);
  if (before === null || after === null || lost !== null) return [];
  if ((marks & EventMark.queuedWhilePaused) !== 0) {
    if (envelope === null) return [{ what: 'waits', from: CLIENT, message: 'write' }];
    return [{ what: 'waits', from: envelope.from, message: messageKind(envelope), ...clientOfMessage(envelope) }];
  }
  if (kind === 'boot') return [{ what: 'boots' }];
  if (finishesWrite(event)) return [{ what: 'writesDisk', last: event.written }];
  if (timer !== null) return timerHappenings(event, timer, before);
  return envelope === null ? [] : messageHappenings(event, envelope, before, after);
}

/**
 * Whether a disk write completed, automatically or by command. `written` is not enough, because it is 0 for an empty
 * log.
 */
function finishesWrite({ kind, written, command, refusal: rejection }: SimEvent): boolean {
  return kind === 'written' || written > 0 || (command?.name === 'completeWrite' && rejection === null);
}

function timerHappenings(event: SimEvent, timer: TimerKind, before: Server): Happening[] {
  if (timer === 'heartbeat') return heartbeatHappenings(event);
  // The 'silence' timer measures the time since the server last heard from a leader.
  if (timer === 'silence') return silenceHappenings(event);
  // A leader's election timer starts no election.
  if (before.volatile.role.name === 'leader')
    return [...transferTimeoutHappenings(event), ...quorumCheckHappenings(event)];
  return preCampaignHappenings(event) ?? electionTimeoutHappenings(event);
}

function messageHappenings(
  { fired, options }: SimEvent,
  { from, body }: Envelope,
  before: Server,
  after: Server,
): Happening[] {
  const delivery = { from, before, after, fired, options };
  switch (body.type) {
    case 'RequestVoteRequest':
      return stickinessHappenings(delivery, body.candidateId, body.term) ?? voteRequestHappenings(delivery, body);
    case 'RequestVoteResponse':
      return voteResponseHappenings(delivery, body);
    case 'AppendEntriesRequest':
      return appendRequestHappenings(delivery, body);
    case 'AppendEntriesResponse':
      return appendResponseHappenings(delivery, body);
    case 'InstallSnapshotRequest':
      return snapshotRequestHappenings(delivery, body);
    case 'InstallSnapshotResponse':
      return snapshotResponseHappenings(delivery, body);
    case 'PreVoteRequest':
      return stickinessHappenings(delivery, body.candidateId, body.term) ?? preVoteRequestHappenings(delivery, body);
    case 'PreVoteResponse':
      return preVoteResponseHappenings(delivery, body);
    case 'TimeoutNowRequest':
      return timeoutNowHappenings(delivery);
    case 'ClientRequest':
      return clientRequestHappenings(delivery, body);
    case 'ReadIndexResponse':
      return readIndexResponseHappenings(delivery, body);
    // The read or the client's operation describes these.
    case 'ReadIndexRequest':
    case 'ClientAnswer':
      return [];
  }
}
