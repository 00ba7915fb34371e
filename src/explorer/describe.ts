/** The shapes of Raft's values. This is the one place that knows which of their fields name servers. */
import type { Configuration, Entry, LeaderExtras, Log, Role, Sending } from '../raft/index.ts';
import type { Flight } from './choice.ts';
import { emptyShape, include, name, say, sayOfEach, type Shape, shaped } from './shape.ts';
import type { Node } from './types.ts';

export function describeMembers(shape: Shape, { voters, outgoing, learners }: Configuration): void {
  for (const group of [voters, outgoing, learners]) name(shape, ...group);
}

export const entryShape = shaped<Entry>((shape, { index, term, prevTerm, payload }) => {
  say(shape, index, term, prevTerm, payload.kind);
  if (payload.kind === 'configuration') describeMembers(shape, payload.configuration);
  if (payload.kind !== 'command') return;
  const { by = 0, ...command } = payload.command;
  say(shape, ...Object.values(command));
  name(shape, Number(by));
});

export const logShape = shaped<Log>((shape, { base, entries, length, change, applied = 0 }) => {
  describeBase(shape, base);
  say(shape, length, applied, change?.index ?? 0);
  for (let i = 0; i < length; i++) include(shape, entryShape(entries[i]!));
});

function describeBase(shape: Shape, base: Log['base']): void {
  say(shape, base.index, base.term, 'data' in base && base.data);
  if (base.lastConfig !== undefined) describeMembers(shape, base.lastConfig);
}

export const flightShape = shaped<Flight>((shape, { from, to, message }) => {
  name(shape, from);
  name(shape, to);
  for (const [field, value] of Object.entries(message)) {
    // These two name the sender once more.
    if (field !== 'candidateId' && field !== 'leaderId' && typeof value !== 'object') say(shape, value);
  }
  if ('entries' in message) for (const entry of message.entries) include(shape, entryShape(entry));
  if ('lastConfig' in message) describeMembers(shape, message.lastConfig);
});

export function nodeShape({ server: { id, persistent, volatile }, down, disk, outbox }: Node): Shape {
  const shape = emptyShape();
  say(shape, down, volatile.commitIndex, volatile.lastApplied);
  for (const server of [id, volatile.leaderId]) name(shape, server);
  for (const { currentTerm, votedFor, log } of [persistent, disk ?? persistent]) {
    say(shape, currentTerm);
    name(shape, votedFor);
    include(shape, logShape(log));
  }
  include(shape, ...outbox.map(flightShape));
  for (const { follower, waitsFor, readIndex, round } of volatile.reads ?? []) {
    name(shape, follower);
    say(shape, waitsFor, readIndex, round);
  }
  describeRole(shape, volatile.role);
  return shape;
}

function describeRole(shape: Shape, role: Role): void {
  say(shape, role.name);
  if (role.name === 'follower') say(shape, role.hearsLeader === true, ...Object.values(role.receiving ?? {}));
  else if (role.name !== 'leader') sayOfEach(shape, role.votes);
  else {
    for (const slots of [role.nextIndex, role.matchIndex, role.sentIndex]) sayOfEach(shape, slots);
    say(shape, role.pending.length, ...role.pending.map(({ index }) => index));
    describeExtras(shape, role.extras);
  }
}

function describeExtras(shape: Shape, { heard, transferee, sending, changes, catchUp, rounds }: LeaderExtras): void {
  say(shape, rounds?.round ?? 0);
  sayOfEach(shape, rounds?.answered ?? []);
  name(shape, ...heard);
  name(shape, transferee);
  include(shape, ...sending.map(sendingShape));
  say(shape, changes.length);
  for (const change of changes) describeMembers(shape, change);
  if (catchUp === null) return;
  const { servers, progress, lagging, ...round } = catchUp;
  name(shape, ...servers);
  name(shape, ...lagging);
  sayOfEach(shape, progress);
  say(shape, ...Object.values(round));
}

const sendingShape = shaped<Sending>((shape, { to, snapshot, offset, size }) => {
  name(shape, to);
  say(shape, offset, size);
  describeBase(shape, snapshot);
});
