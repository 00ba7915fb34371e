/** The entry point of the protocol: passes each input to its handler. It contains no rule itself. */
import { handleAppendEntriesRequest } from './replication/follower.ts';
import { handleClientRequest } from './clients/requests.ts';
import { compact } from './snapshots/compaction.ts';
import { finishStep } from './core/durability.ts';
import { handleRequestVoteResponse } from './elections/candidate.ts';
import { handleReadIndexRequest, handleReadIndexResponse } from './clients/follower-reads.ts';
import { handleInstallSnapshotRequest } from './snapshots/follower.ts';
import { ignoresVoteRequest } from './roles/leader-stickiness.ts';
import { changeMembership, continueMembershipChange } from './membership/changes.ts';
import { handlePreVoteRequest, handlePreVoteResponse } from './elections/prevote.ts';
import { continueReads } from './clients/read-index.ts';
import { handleRead } from './clients/reads.ts';
import { restart, start } from './persistence/recovery.ts';
import { handleAppendEntriesResponse } from './replication/leader.ts';
import { handleInstallSnapshotResponse } from './snapshots/leader.ts';
import { updateTerm } from './roles/terms.ts';
import { handleTimeout } from './timeouts.ts';
import { handleTimeoutNowRequest, transferLeadership } from './elections/leadership-transfer.ts';
import { type StepContext, createStepContext } from './core/step-context.ts';
import type { Message } from './core/messages.ts';
import type { Clock, Input, Options, Server, ServerId, Step } from './core/types.ts';
import { handleRequestVoteRequest } from './elections/voter.ts';
import { handleWriteCompleted } from './persistence/write-completion.ts';

/** Applies one input to one server. The function is pure: it is deterministic and never mutates its arguments. */
export function step(server: Server, input: Input, options: Options, clock?: Clock): Step {
  const context = createStepContext(server, clock);
  switch (input.type) {
    case 'message':
      receive(context, input.from, input.message, options);
      break;
    case 'timeout':
      handleTimeout(context, input.timer, options);
      break;
    case 'clientRequest':
      handleClientRequest(context, input.request, input.command, options);
      break;
    case 'read':
      // `way` is the read mode, and `seen` is the highest log index that the client has seen.
      handleRead(context, input.request, input.way, input.seen ?? 0, options);
      break;
    case 'compact':
      compact(context, input.index, input.data, options);
      break;
    case 'transfer':
      transferLeadership(context, input.to, options);
      break;
    case 'changeMembers':
      changeMembership(context, input.voters, input.learners, options);
      break;
    case 'written':
      // `write` is the sequence number of the disk write that has completed.
      handleWriteCompleted(context, input.write, input.lastIndex, options);
      break;
    case 'start':
      start(context, options);
      break;
    case 'restart':
      restart(context, options);
      break;
  }
  if (context.server.volatile.role.name === 'leader') continueMembershipChange(context, options);
  if (context.server.volatile.reads !== undefined) continueReads(context, options);
  return finishStep(context);
}

/** Checks leader stickiness first, then the message's term (TM-1), and then calls the message's handler. */
function receive(context: StepContext, from: ServerId, message: Message, options: Options): void {
  if (options.stickiness === true && ignoresVoteRequest(context, message, options)) return;
  updateTerm(context, message, options);
  switch (message.type) {
    case 'RequestVoteRequest':
      handleRequestVoteRequest(context, from, message, options);
      break;
    case 'RequestVoteResponse':
      handleRequestVoteResponse(context, from, message, options);
      break;
    case 'AppendEntriesRequest':
      handleAppendEntriesRequest(context, from, message, options);
      break;
    case 'AppendEntriesResponse':
      handleAppendEntriesResponse(context, from, message, options);
      break;
    case 'InstallSnapshotRequest':
      handleInstallSnapshotRequest(context, from, message, options);
      break;
    case 'InstallSnapshotResponse':
      handleInstallSnapshotResponse(context, from, message, options);
      break;
    case 'PreVoteRequest':
      handlePreVoteRequest(context, from, message, options);
      break;
    case 'PreVoteResponse':
      handlePreVoteResponse(context, from, message, options);
      break;
    case 'TimeoutNowRequest':
      handleTimeoutNowRequest(context, message, options);
      break;
    case 'ReadIndexRequest':
      handleReadIndexRequest(context, from, message, options);
      break;
    case 'ReadIndexResponse':
      handleReadIndexResponse(context, message, options);
      break;
  }
}
