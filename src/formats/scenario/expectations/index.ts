/** The registry of all kinds of expectation. */
import { breaks, holds } from './checks.ts';
import { clients, response, waiting } from './clients.ts';
import { committed } from './committed.ts';
import type { AnyExpectation } from './define.ts';
import { executed } from './executed.ts';
import { serverConfiguration } from './server-configuration.ts';
import { leader } from './leader.ts';
import { matchIndex, nextIndex } from './leader-state.ts';
import { leaders } from './leaders.ts';
import { linearizable } from './linearizable.ts';
import { log } from './log.ts';
import { learners, members } from './members.ts';
import { mismatches } from './mismatches.ts';
import { commitIndex, currentTerm, lastApplied, lastIncludedIndex } from './counters.ts';
import { role } from './role.ts';
import { fires, rejects } from './rules.ts';
import { store } from './store.ts';
import { votedFor } from './voted-for.ts';

export const EXPECTATIONS = [
  log,
  leader,
  leaders,
  role,
  currentTerm,
  votedFor,
  commitIndex,
  lastApplied,
  lastIncludedIndex,
  nextIndex,
  matchIndex,
  members,
  learners,
  serverConfiguration,
  committed,
  store,
  clients,
  response,
  waiting,
  executed,
  linearizable,
  fires,
  rejects,
  mismatches,
  holds,
  breaks,
] as const satisfies readonly AnyExpectation[];

export type ExpectationName = (typeof EXPECTATIONS)[number]['id'];

export function findExpectation(name: string): AnyExpectation | undefined {
  return (EXPECTATIONS as readonly AnyExpectation[]).find(({ id }) => id === name);
}
