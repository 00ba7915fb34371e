/**
 * A step in progress. Handlers mutate this context, which is then returned as the step's result and never changed
 * again. If an input changes nothing, `server` stays the same object.
 */
import type { Fired } from './reports.ts';
import { NO_ITEMS, withItem } from './short-lists.ts';
import { createServerState, createVolatileState } from './state.ts';
import type { Clock, Effect, Index, Role, Server, ServerId, Step, Volatile, WaitingRead, WriteId } from './types.ts';

export interface StepContext extends Step {
  server: Server;
  effects: readonly Effect[];
  // The reports of the rules that this step has evaluated so far.
  fired: readonly Fired[];
  /** The disk write that this step issues, or 0 if the persistent state has not changed. */
  write: WriteId;
  readonly clock: Clock | undefined;
}

export const createStepContext = (server: Server, clock?: Clock): StepContext => ({
  server,
  effects: NO_ITEMS,
  fired: NO_ITEMS,
  write: 0,
  clock,
});

export function emitEffect(context: StepContext, effect: Effect): void {
  context.effects = withItem(context.effects, effect);
}

/**
 * Adds a rule report. Reports come as one-element arrays, so the first report of a step needs no allocation. A shared
 * report is added only once, even if its rule acts for several servers.
 */
export function addReport(context: StepContext, fired: readonly Fired[]): void {
  context.fired = context.fired.length === 0 ? fired : withReport(context.fired, fired[0]!);
}

/** The loop is faster than `includes` on lists this short. */
function withReport(reports: readonly Fired[], report: Fired): readonly Fired[] {
  for (const other of reports) if (other === report) return reports;
  return withItem(reports, report);
}

export function changeVolatile(context: StepContext, volatile: Volatile): void {
  context.server = createServerState(context.server.id, context.server.persistent, volatile);
}

export function changeRole(context: StepContext, role: Role): void {
  const { commitIndex, lastApplied, leaderId, role: oldRole, writes, reads } = context.server.volatile;
  if (role === oldRole) return;
  changeVolatile(context, createVolatileState(commitIndex, lastApplied, leaderId, role, writes, reads));
}

export function changeLeaderId(context: StepContext, leaderId: ServerId): void {
  const { commitIndex, lastApplied, role, writes, reads } = context.server.volatile;
  changeVolatile(context, createVolatileState(commitIndex, lastApplied, leaderId, role, writes, reads));
}

export function changeCommitAndApplied(context: StepContext, commitIndex: Index, lastApplied: Index): void {
  const { leaderId, role, writes, reads } = context.server.volatile;
  changeVolatile(context, createVolatileState(commitIndex, lastApplied, leaderId, role, writes, reads));
}

export function changeReads(context: StepContext, waitingReads: readonly WaitingRead[]): void {
  const { commitIndex, lastApplied, leaderId, role, writes } = context.server.volatile;
  const reads = waitingReads.length === 0 ? undefined : waitingReads;
  changeVolatile(context, createVolatileState(commitIndex, lastApplied, leaderId, role, writes, reads));
}
