/** The entry point of the protocol: passes each input to its handler. It contains no rule itself. */
import { handleAppendEntriesRequest } from './replication/follower.ts';
import { handleClientRequest } from './clients/requests.ts';
import { compact } from './snapshots/compaction.ts';
import { finishTurn } from './core/durability.ts';
import { handleRequestVoteResponse } from './elections/candidate.ts';
import { handleReadIndexRequest, handleReadIndexResponse } from './clients/follower-reads.ts';
import { handleInstallSnapshotRequest } from './snapshots/follower.ts';
import { ignoresVoteRequest } from './roles/leader-stickiness.ts';
import { changeMembership, continueChange } from './membership/changes.ts';
import { handlePreVoteRequest, handlePreVoteResponse } from './elections/prevote.ts';
import { continueReads } from './clients/read-index.ts';
import { handleRead } from './clients/reads.ts';
import { restart, start } from './persistence/recovery.ts';
import { handleAppendEntriesResponse } from './replication/leader.ts';
import { handleInstallSnapshotResponse } from './snapshots/leader.ts';
import { updateTerm } from './roles/terms.ts';
import { handleTimeout } from './timeouts.ts';
import { handleTimeoutNowRequest, transferLeadership } from './elections/leadership-transfer.ts';
import { type Turn, turnOf } from './core/turn.ts';
import type { Message } from './core/messages.ts';
import type { Clock, Input, Options, Server, ServerId, Step } from './core/types.ts';
import { handleRequestVoteRequest } from './elections/voter.ts';
import { handleWriteCompleted } from './persistence/write-completion.ts';

/** Applies one input to one server. The function is pure: it is deterministic and never mutates its arguments. */
export function step(server: Server, input: Input, options: Options, clock?: Clock): Step {
  const turn = turnOf(server, clock);
  switch (input.type) {
    case 'message':
      receive(turn, input.from, input.message, options);
      break;
    case 'timeout':
      handleTimeout(turn, input.timer, options);
      break;
    case 'clientRequest':
      handleClientRequest(turn, input.request, input.command, options);
      break;
    case 'read':
      handleRead(turn, input.request, input.way, input.seen ?? 0, options);
      break;
    case 'compact':
      compact(turn, input.index, input.data, options);
      break;
    case 'transfer':
      transferLeadership(turn, input.to, options);
      break;
    case 'changeMembers':
      changeMembership(turn, input.voters, input.learners, options);
      break;
    case 'written':
      handleWriteCompleted(turn, input.write, input.lastIndex, options);
      break;
    case 'start':
      start(turn, options);
      break;
    case 'restart':
      restart(turn, options);
      break;
  }
  if (turn.server.volatile.role.name === 'leader') continueChange(turn, options);
  if (turn.server.volatile.reads !== undefined) continueReads(turn, options);
  return finishTurn(turn);
}

/** Checks leader stickiness first, then the message's term (TM-1), and then calls the message's handler. */
function receive(turn: Turn, from: ServerId, message: Message, options: Options): void {
  if (options.stickiness === true && ignoresVoteRequest(turn, message, options)) return;
  updateTerm(turn, message, options);
  switch (message.type) {
    case 'RequestVoteRequest':
      handleRequestVoteRequest(turn, from, message, options);
      break;
    case 'RequestVoteResponse':
      handleRequestVoteResponse(turn, from, message, options);
      break;
    case 'AppendEntriesRequest':
      handleAppendEntriesRequest(turn, from, message, options);
      break;
    case 'AppendEntriesResponse':
      handleAppendEntriesResponse(turn, from, message, options);
      break;
    case 'InstallSnapshotRequest':
      handleInstallSnapshotRequest(turn, from, message, options);
      break;
    case 'InstallSnapshotResponse':
      handleInstallSnapshotResponse(turn, from, message, options);
      break;
    case 'PreVoteRequest':
      handlePreVoteRequest(turn, from, message, options);
      break;
    case 'PreVoteResponse':
      handlePreVoteResponse(turn, from, message, options);
      break;
    case 'TimeoutNowRequest':
      handleTimeoutNowRequest(turn, message, options);
      break;
    case 'ReadIndexRequest':
      handleReadIndexRequest(turn, from, message, options);
      break;
    case 'ReadIndexResponse':
      handleReadIndexResponse(turn, message, options);
      break;
  }
}
