/** One input at one server, by `step` of `raft`, with a disk that writes at once. */
import { type Answer, type Options, type RequestId, type Server, step } from '../../raft/index.ts';
import type { ModelMessage } from './choice.ts';
import { heartbeatInSameRound, HEARTBEAT } from './heartbeat-rounds.ts';
import type { ModelEvent } from './types.ts';

export interface ServerStepResult {
  readonly server: Server;
  readonly sent: readonly ModelMessage[];
  /** What clients are told. */
  readonly clientResponses: readonly { readonly request: RequestId; readonly answer: Answer }[];
}

export function stepServer(before: Server, input: ModelEvent['input'], options: Options): ServerStepResult {
  const sent: ModelMessage[] = [];
  const told: ServerStepResult['clientResponses'][number][] = [];
  const inputs = input.type === 'crash' ? [] : [input];
  let server = before;
  // The list grows while it is gone through: a step may write, and the disk's report is the next input.
  for (const next of inputs) {
    const stepped = next === HEARTBEAT ? heartbeatInSameRound(server, options) : step(server, next, options);
    server = stepped.server;
    for (const effect of stepped.effects) {
      if (effect.type === 'persist') inputs.push({ type: 'written', write: effect.write, lastIndex: effect.lastIndex });
      else if (effect.type === 'send') sent.push({ from: server.id, to: effect.to, message: effect.message });
      else if (effect.type === 'answer') told.push(effect);
    }
  }
  return { server, sent, clientResponses: told };
}

/** Whether the sender's next heartbeat says this again, or something newer. */
export const isRepeatedByHeartbeat = ({ message: { type } }: ModelMessage, sender: Server): boolean =>
  sender.volatile.role.name === 'leader' && (type === 'AppendEntriesRequest' || type === 'InstallSnapshotRequest');

/** Whether a message answers the request that has just arrived. */
export const isResponseTo = ({ to, message }: ModelMessage, input: ModelEvent['input']): boolean =>
  input.type === 'message' && input.from === to && message.type === input.message.type.replace(/Request$/, 'Response');
