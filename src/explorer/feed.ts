/** One input at one server, by `step` of `raft`, with a disk that writes at once. */
import { type Answer, type Options, type RequestId, type Server, step } from '../raft/index.ts';
import type { Flight } from './choice.ts';
import { beatInSameRound, HEARTBEAT } from './rounds.ts';
import type { Event } from './types.ts';

export interface Fed {
  readonly server: Server;
  readonly sent: readonly Flight[];
  /** What clients are told. */
  readonly told: readonly { readonly request: RequestId; readonly answer: Answer }[];
}

export function feed(before: Server, input: Event['input'], options: Options): Fed {
  const sent: Flight[] = [];
  const told: Fed['told'][number][] = [];
  const inputs = input.type === 'crash' ? [] : [input];
  let server = before;
  // The list grows while it is gone through: a step may write, and the disk's report is the next input.
  for (const next of inputs) {
    const stepped = next === HEARTBEAT ? beatInSameRound(server, options) : step(server, next, options);
    server = stepped.server;
    for (const effect of stepped.effects) {
      if (effect.type === 'persist') inputs.push({ type: 'written', write: effect.write, lastIndex: effect.lastIndex });
      else if (effect.type === 'send') sent.push({ from: server.id, to: effect.to, message: effect.message });
      else if (effect.type === 'answer') told.push(effect);
    }
  }
  return { server, sent, told };
}

/** Whether the sender's next heartbeat says this again, or something newer. */
export const isRepeated = ({ message: { type } }: Flight, sender: Server): boolean =>
  sender.volatile.role.name === 'leader' && (type === 'AppendEntriesRequest' || type === 'InstallSnapshotRequest');

/** Whether a message answers the request that has just arrived. */
export const answers = ({ to, message }: Flight, input: Event['input']): boolean =>
  input.type === 'message' && input.from === to && message.type === input.message.type.replace(/Request$/, 'Response');
