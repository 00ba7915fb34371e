/**
 * A step in progress. Handlers mutate the turn, and it is then returned as the step's result and never changed again.
 * If an input changes nothing, `server` stays the same object.
 */
import type { Fired } from './reports.ts';
import { serverOf, volatileOf } from './state.ts';
import type { Clock, Effect, Index, Role, Server, ServerId, Step, Volatile, WaitingRead, WriteId } from './types.ts';

export interface Turn extends Step {
  server: Server;
  effects: readonly Effect[];
  fired: readonly Fired[];
  /** The disk write that this step issues, or 0 if the persistent state has not changed. */
  write: WriteId;
  readonly clock: Clock | undefined;
}

const NO_EFFECTS: readonly Effect[] = [];
const NO_REPORTS: readonly Fired[] = [];

export const turnOf = (server: Server, clock?: Clock): Turn => ({
  server,
  effects: NO_EFFECTS,
  fired: NO_REPORTS,
  write: 0,
  clock,
});

export function emit(turn: Turn, effect: Effect): void {
  turn.effects = withItem(turn.effects, effect);
}

/**
 * Adds a rule report. Reports come as one-element arrays, so the first report of a step needs no allocation. A shared
 * report is added only once, even if its rule acts for several servers.
 */
export function report(turn: Turn, fired: readonly Fired[]): void {
  if (turn.fired.length === 0) turn.fired = fired;
  else if (!turn.fired.includes(fired[0]!)) turn.fired = withItem(turn.fired, fired[0]!);
}

export function changeVolatile(turn: Turn, volatile: Volatile): void {
  turn.server = serverOf(turn.server.id, turn.server.persistent, volatile);
}

export function changeRole(turn: Turn, role: Role): void {
  const { commitIndex, lastApplied, leaderId, role: oldRole, writes, reads } = turn.server.volatile;
  if (role === oldRole) return;
  changeVolatile(turn, volatileOf(commitIndex, lastApplied, leaderId, role, writes, reads));
}

export function changeLeaderId(turn: Turn, leaderId: ServerId): void {
  const { commitIndex, lastApplied, role, writes, reads } = turn.server.volatile;
  changeVolatile(turn, volatileOf(commitIndex, lastApplied, leaderId, role, writes, reads));
}

export function changeCommitment(turn: Turn, commitIndex: Index, lastApplied: Index): void {
  const { leaderId, role, writes, reads } = turn.server.volatile;
  changeVolatile(turn, volatileOf(commitIndex, lastApplied, leaderId, role, writes, reads));
}

export function changeReads(turn: Turn, waitingReads: readonly WaitingRead[]): void {
  const { commitIndex, lastApplied, leaderId, role, writes } = turn.server.volatile;
  const reads = waitingReads.length === 0 ? undefined : waitingReads;
  changeVolatile(turn, volatileOf(commitIndex, lastApplied, leaderId, role, writes, reads));
}

/**
 * Appends an item. Short lists are copied at their exact length, because `push` reserves space for 17 items and the
 * history keeps thousands of these lists. A list of three or more belongs to this turn and grows in place.
 */
function withItem<T>(list: readonly T[], item: T): readonly T[] {
  switch (list.length) {
    case 0:
      return [item];
    case 1:
      return [list[0]!, item];
    case 2:
      return [list[0]!, list[1]!, item];
    default:
      (list as T[]).push(item);
      return list;
  }
}
