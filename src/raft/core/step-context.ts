/**
 * A step in progress, in which one server handles one input. Handlers mutate this context, which is then returned as the step's result and never changed
 * again. If an input changes nothing, `server` stays the same object.
 *
 * The functions here list every volatile field in the same order instead of using the spread syntax, which is slower.
 */
import type { RuleReport } from './reports.ts';
import { NO_ITEMS, withItem } from './short-lists.ts';
import { createServerState } from './state.ts';
import {
  type Clock,
  type Effect,
  type Index,
  NO_WRITE,
  type Options,
  type Role,
  type Server,
  type ServerId,
  type Step,
  type Volatile,
  type WaitingRead,
  type WriteId,
  type Writes,
} from './types.ts';

export interface StepContext extends Step {
  server: Server;
  effects: readonly Effect[];
  /** Each report records that a rule of the protocol took effect or rejected something. */
  reports: readonly RuleReport[];
  /** `NO_WRITE` until the step changes the persistent state. */
  issuedWrite: WriteId;
  readonly options: Options;
  readonly clock: Clock | undefined;
}

export const createStepContext = (server: Server, options: Options, clock?: Clock): StepContext => ({
  server,
  effects: NO_ITEMS,
  reports: NO_ITEMS,
  issuedWrite: NO_WRITE,
  options,
  clock,
});

export function emitEffect(context: StepContext, effect: Effect): void {
  context.effects = withItem(context.effects, effect);
}

function changeVolatile(context: StepContext, volatile: Volatile): void {
  context.server = createServerState(context.server.id, context.server.persistent, volatile);
}

export function changeRole(context: StepContext, role: Role): void {
  const { commitIndex, lastApplied, leaderId, role: oldRole, writes, reads } = context.server.volatile;
  if (role === oldRole) return;
  changeVolatile(context, { commitIndex, lastApplied, leaderId, role, writes, reads });
}

export function changeLeaderId(context: StepContext, leaderId: ServerId): void {
  const { commitIndex, lastApplied, role, writes, reads } = context.server.volatile;
  changeVolatile(context, { commitIndex, lastApplied, leaderId, role, writes, reads });
}

export function changeCommitAndApplied(context: StepContext, commitIndex: Index, lastApplied: Index): void {
  const { leaderId, role, writes, reads } = context.server.volatile;
  changeVolatile(context, { commitIndex, lastApplied, leaderId, role, writes, reads });
}

export function changeWrites(context: StepContext, writes: Writes): void {
  const { commitIndex, lastApplied, leaderId, role, reads } = context.server.volatile;
  changeVolatile(context, { commitIndex, lastApplied, leaderId, role, writes, reads });
}

export function changeReads(context: StepContext, waitingReads: readonly WaitingRead[]): void {
  const { commitIndex, lastApplied, leaderId, role, writes } = context.server.volatile;
  const reads = waitingReads.length === 0 ? undefined : waitingReads;
  changeVolatile(context, { commitIndex, lastApplied, leaderId, role, writes, reads });
}
