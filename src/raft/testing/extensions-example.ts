import { defaultOptions, type Effect, type Input, lastIndex, type Message, serverFromSpec, step } from '../index.ts';

const options = { ...defaultOptions(3), snapshotParts: 1 };

// S1 leads. S2 has all three entries, S3 only the first.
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

// Its driver takes a snapshot: what the state machine is after entry 3, in words of its own.
feed({ type: 'compact', index: 3, data: 'x=1 y=2' });
export const kept = [s1.persistent.log.length, lastIndex(s1.persistent.log)]; // 0 entries, and the last one is still 3

// Entry 2 is gone, so the next heartbeat brings S3 the snapshot. The driver there is told what its state machine becomes.
const part = messageTo(3, feed({ type: 'timeout', timer: 'heartbeat' }))!;
const s3 = serverFromSpec({ id: 3, currentTerm: 1, log: [1] }, options);
const received = step(s3, { type: 'message', from: 1, message: part }, options);
const restore = received.effects.find((effect) => effect.type === 'restore')!;
export const restored = restore.snapshot.data; // 'x=1 y=2'

// S1 is to hand over to S2, whose log is level: S2 is told to start an election at once.
export const told = messageTo(2, feed({ type: 'transfer', to: 2 }))!.type; // 'TimeoutNowRequest'

// S2 does not answer. Until S1's election timer has run out, S1 takes no commands; then it leads on.
const write: Input = { type: 'clientRequest', request: 1, command: { op: 'set' } };
export const refused = feed(write).length; // 1: the answer that it cannot take this now
feed({ type: 'timeout', timer: 'election' });
export const taken = feed(write).map((effect) => effect.type); // 'persist', 'send'
