/** The last step of a transfer at the leader: its successor holds the whole log and is told to go ahead (diss. §3.10). */
import { sendTerm } from './durability.ts';
import { acted } from './fired.ts';
import { timeoutNowRequest } from './messages.ts';
import { giveUpLease } from './rounds.ts';
import { extrasIn } from './state.ts';
import { report, type Turn } from './turn.ts';
import type { Options, ServerId } from './types.ts';

const LEVEL = acted('LT-2');
const TOLD = acted('LT-3');

/** LT-2, LT-3: called when the log of `follower` is level with the leader's; again with each answer, should it be lost. */
export function handOver(turn: Turn, follower: ServerId, options: Options): void {
  const { persistent, volatile } = turn.server;
  if (volatile.role.name !== 'leader' || extrasIn(volatile.role).transferee !== follower) return;
  report(turn, LEVEL);
  report(turn, TOLD);
  giveUpLease(turn, volatile.role, options);
  sendTerm(turn, follower, timeoutNowRequest(persistent.currentTerm), options);
}
