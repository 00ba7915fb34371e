/** The worker's state for the open run: its branches, and what the page has been sent about the shown one. */
import type { LinearizabilityResult } from '../../../history/client-verdict.ts';
import {
  type Branches,
  branchInfos,
  canRedo,
  canUndo,
  type EventFilter,
  type History,
  type Moment,
  shownHistory,
} from '../../../history/index.ts';
import type { CommandRejection } from '../../../sim/index.ts';
import { buildFrame } from '../frame/builder.ts';
import type { Frame, FrameViewport } from '../frame/types.ts';
import type { SimulationErrorKind } from '../protocol.ts';
import { createSentState, resetSentState, type SentState } from '../frame/sent-state.ts';
import { takeChangedVerdict } from './linearizability-verdict.ts';

export interface SimulationSession {
  /** Under a hold, as much of them as may be known. */
  branches: Branches;
  hold: BranchHold | null;
  watch: ConditionWatch | null;
  /** Judges the clients' answers. Loaded when the first run has any to judge. */
  check: ((history: History) => LinearizabilityResult) | null;
  sent: SentState;
  epoch: number;
  /** The search under way, or the last one. */
  search: EventSearchStart | null;
}

/** Lines that may not be known beyond a moment. Loaded when the first of them is held. */
export interface BranchHold {
  /** Every branch as it is. */
  readonly all: Branches;
  /** All may be known while something is done to them, and then no longer. */
  lift(): void;
  apply(): void;
}

/** A condition that somebody waits for. Loaded when the first one is watched. */
export interface ConditionWatch {
  /** Whether it has come true on the way to the present. */
  conditionMet(history: History): boolean;
}

/** Where a search began, and what was known then. */
interface EventSearchStart {
  readonly history: History;
  readonly from: Moment;
  readonly end: Moment;
  readonly violations: number;
}

/** What a request that moved the present, or acted, leaves to be told; or why it could not be carried out. */
export type MoveResult = FrameCause | MoveProblem;
interface MoveProblem {
  readonly problem: { readonly kind: SimulationErrorKind; readonly message: string };
}
export interface FrameCause {
  /** Which events are news. */
  readonly news: EventFilter;
  readonly stoppedOn?: number;
  readonly refusal?: CommandRejection;
  readonly search?: NonNullable<Frame['search']>;
}

/** Tells whether so many wall milliseconds have passed since it was asked for. */
export type StartDeadline = (budget: number) => () => boolean;

/** A session for a newly opened run. It continues the epochs and revisions of the `previous` one, and keeps its checker. */
export function createSession(branches: Branches, previous: SimulationSession | null = null): SimulationSession {
  return {
    branches,
    hold: null,
    watch: null,
    check: previous?.check ?? null,
    sent: previous === null ? createSentState() : { ...resetSentState(previous.sent), branches: null },
    epoch: (previous?.epoch ?? 0) + 1,
    search: null,
  };
}

export const currentHistory = ({ branches }: SimulationSession): History => shownHistory(branches);

/** Does something to the branches, all that is known of them. */
export function withoutHold<T>({ hold }: SimulationSession, act: () => T): T {
  hold?.lift();
  const done = act();
  hold?.apply();
  return done;
}

/** Another moment: the next frame tells the whole state. */
export function requestKeyframe(session: SimulationSession): void {
  session.sent = resetSentState(session.sent);
}

/** Another line of events: what the page knows of events is void, and so are answers about them. */
export function startNewEpoch(session: SimulationSession): void {
  session.epoch++;
  requestKeyframe(session);
}

export function buildSessionFrame(
  session: SimulationSession,
  view: FrameViewport,
  { news, stoppedOn, refusal, search }: FrameCause,
): Frame {
  const { branches, sent, epoch, watch } = session;
  const history = shownHistory(branches);
  return buildFrame(history, branchInfos(branches), sent, {
    epoch,
    branch: branches.shown,
    view,
    news,
    stoppedOn: stoppedOn ?? 0,
    refusal: refusal ?? null,
    search: search ?? null,
    conditionMet: watch?.conditionMet(history) ?? false,
    verdict: takeChangedVerdict(session),
    canUndo: canUndo(branches),
    canRedo: canRedo(branches),
  });
}

export const problem = (kind: SimulationErrorKind, message = ''): MoveProblem => ({ problem: { kind, message } });
