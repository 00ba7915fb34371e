/** An example of snapshots and leadership transfer for users of the package. A test checks the exported values. */
import {
  defaultOptions,
  type Effect,
  type Input,
  lastIndex,
  type Message,
  serverFromSpec,
  step,
} from '../public-api/index.ts';

const options = { ...defaultOptions(3), snapshotParts: 1 }; // InstallSnapshot sends a single chunk.

// S1 is the leader. S2 has all three entries, and S3 has only the first.
const log = [1, 1, 1];
const matchIndex = { 2: 3, 3: 1 };
let s1 = serverFromSpec({ id: 1, role: 'leader', currentTerm: 1, log, commitIndex: 3, matchIndex }, options);

function feed(input: Input): readonly Effect[] {
  const { server, effects } = step(s1, input, options);
  s1 = server;
  return effects;
}
const messageTo = (server: number, effects: readonly Effect[]): Message | undefined =>
  effects.flatMap((effect) => (effect.type === 'send' && effect.to === server ? [effect.message] : []))[0];

// S1's driver takes a snapshot of the state machine as of entry 3, in a format of its own choosing.
feed({ type: 'compact', index: 3, data: 'x=1 y=2' });
export const logAfterCompaction = [s1.persistent.log.length, lastIndex(s1.persistent.log)]; // 0 entries; the last index is still 3

// Entry 2 is compacted, so at the next heartbeat S1 sends S3 the snapshot. S3's driver gets a `restore` effect.
const chunk = messageTo(3, feed({ type: 'timeout', timer: 'heartbeat' }))!;
const s3 = serverFromSpec({ id: 3, currentTerm: 1, log: [1] }, options);
const received = step(s3, { type: 'message', from: 1, message: chunk }, options);
const restore = received.effects.find((effect) => effect.type === 'restore')!;
export const restored = restore.snapshot.data; // 'x=1 y=2'

// S1 transfers leadership to S2. S2's log is up to date, so S1 sends TimeoutNow immediately.
export const sentToTarget = messageTo(2, feed({ type: 'transfer', to: 2 }))!.type; // 'TimeoutNowRequest'

// S2 does not respond. S1 rejects commands until its election timer expires, and then aborts the transfer.
const write: Input = { type: 'clientRequest', request: 1, command: { op: 'set' } };
export const effectsDuringTransfer = feed(write).length; // 1: the rejection
feed({ type: 'timeout', timer: 'election' });
export const effectsAfterAbort = feed(write).map((effect) => effect.type); // 'persist', 'send'
