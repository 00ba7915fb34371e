/** @module-tag slow */
import { expect, test } from 'vitest';
import { type Entry, type Message, NOBODY, type Server } from '../../raft/index.ts';
import * as P from './testing/reference-model.ts';
import { createPlainModel, type InitialCluster } from './initial-cluster.ts';
import { extendedBounds } from './testing/extended-bounds.ts';
import { sampleSymmetricDifference, statesOf } from './testing/states.ts';
import type { ModelCluster } from './types.ts';

/** `P` is the reference model, which packs each server and each message into one integer. */
const { put, Kind } = P;
const logOf = (entries: readonly Entry[]) => entries.reduce((log, { index, term }) => log | (term << (3 * index)), 0);

function packedServer({
  id,
  persistent: { currentTerm, votedFor, log },
  volatile: { role, commitIndex },
}: Server): number {
  const vote = votedFor === NOBODY ? 0 : (votedFor - id + 3) % 3 || 3;
  const commonFields =
    currentTerm | logOf(log.entries.slice(0, log.length)) | put(P.COMMIT, commitIndex) | put(P.VOTE, vote);
  if (role.name !== 'leader')
    return commonFields | put(P.ROLE, role.name === 'follower' ? P.Role.follower : P.Role.candidate);
  const peerFields = (peer: number, peerId = ((id + peer - 1) % 3) + 1) =>
    put(P.nextOf(peer), role.nextIndex[peerId]!) | put(P.matchOf(peer), role.matchIndex[peerId]!);
  return commonFields | put(P.ROLE, P.Role.leader) | peerFields(1) | peerFields(2);
}

function packedBody(message: Message): number {
  switch (message.type) {
    case 'RequestVoteRequest':
      return (
        put(P.KIND, Kind.requestVote) | put(P.INDEX, message.lastLogIndex) | put(P.INDEX_TERM, message.lastLogTerm)
      );
    case 'RequestVoteResponse':
      return put(P.KIND, message.voteGranted ? Kind.voteGranted : Kind.voteDenied);
    case 'AppendEntriesRequest':
      return (
        put(P.KIND, Kind.appendEntries) |
        put(P.INDEX, message.prevLogIndex) |
        put(P.INDEX_TERM, message.prevLogTerm) |
        logOf(message.entries) |
        put(P.COMMIT, message.leaderCommit)
      );
    case 'AppendEntriesResponse':
      return (
        put(P.KIND, message.success ? Kind.success : message.oldTerm ? Kind.oldTerm : Kind.mismatch) |
        put(P.INDEX, message.prevLogIndex) |
        put(P.MATCH, message.matchIndex)
      );
    default:
      throw new Error(`Figure 2 has no ${message.type}.`);
  }
}

function packedCluster({ servers, flights }: ModelCluster): string {
  const messages = flights.map(
    ({ from, to, message }) => message.term | put(P.FROM, from - 1) | put(P.TO, to - 1) | packedBody(message),
  );
  return P.canonical([...servers.map(packedServer), ...messages]).join();
}

const START: InitialCluster = { servers: 3, fastBacktrack: false };

test.each([
  { term: 3, entries: 2, flights: 0 },
  { term: 2, entries: 1, flights: 1 },
  { term: 1, entries: 1, flights: 2 },
])('the engine and the reference model reach the same states within %o', (baseBounds) => {
  const bounds = { ...baseBounds, ...extendedBounds(baseBounds) };
  // `seesMessages` keeps obsolete messages in flight, as the reference model does.
  const engineStates = statesOf({ ...createPlainModel(START, bounds), seesMessages: true }, packedCluster);
  const referenceStates = P.referenceStates(bounds).map(String);
  expect(sampleSymmetricDifference(engineStates, referenceStates)).toEqual([]);
  // Symmetry reduction misses very few duplicates.
  expect(engineStates.length).toBeLessThan(referenceStates.length * 1.01);
});

test('the engine and the reference model reach different states when a rule is broken', () => {
  const bounds = { term: 2, entries: 1, flights: 0 };
  const engineStates = statesOf(createPlainModel({ ...START, unsafe: ['commitsByCount'] }, bounds), packedCluster);
  expect(sampleSymmetricDifference(engineStates, P.referenceStates(bounds).map(String))).not.toEqual([]);
});

test.each([
  { term: 2, entries: 1, flights: 1 },
  { term: 3, entries: 0, flights: 1 },
  { term: 1, entries: 2, flights: 1 },
])('dropping obsolete messages loses no server state within %o', (bounds) => {
  const engineStates = statesOf(createPlainModel(START, bounds), (cluster) =>
    packedCluster({ ...cluster, flights: [] }),
  );
  const referenceStates = P.referenceStates(bounds).map((state) => P.canonical(state.slice(0, 3)).join());
  expect(sampleSymmetricDifference(engineStates, referenceStates)).toEqual([]);
  expect(engineStates.length).toBeLessThan(referenceStates.length);
});
