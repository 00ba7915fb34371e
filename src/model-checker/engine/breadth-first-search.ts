/**
 * A breadth-first search of a model's runs that can be advanced in slices. The first run that reaches the goal is a
 * shortest one. For each explored state, it keeps only a fingerprint, the parent, and the index of the step from the
 * parent. `Ghost` is the type of the ghost state, which the goal can inspect but no server can.
 */
import { successors } from './scripted-steps.ts';
import { RecentRows } from './storage/recent-rows.ts';
import { RowStore } from './storage/row-store.ts';
import { FingerprintSet } from './storage/fingerprint-set.ts';
import type { StateSpace, StateRow } from './state-space.ts';
import type { SearchGoal, ModelStep } from './types.ts';

export type SearchOutcome<Ghost> =
  | { readonly kind: 'found'; readonly run: readonly ModelStep<Ghost>[] }
  /** `isExhaustive` is true if a higher step bound would not reach any new state. */
  | { readonly kind: 'none'; readonly isExhaustive: boolean };

export class BreadthFirstSearch<Ghost> {
  /** All runs with up to this many steps have been checked. */
  depth = 0;
  /** Null until the search ends. */
  outcome: SearchOutcome<Ghost> | null = null;
  private readonly space: StateSpace<Ghost>;
  private readonly goal: SearchGoal<Ghost>;
  private readonly maxSteps: number;
  private readonly initialState: StateRow;
  private readonly recentRows: RecentRows;
  private readonly seen = new FingerprintSet();
  private readonly queue = new RowStore();
  /** For each state, its parent's number and the index of the step that led to it. */
  private readonly origins = new RowStore();
  /** The number of the state being expanded, and the index of the step being visited. */
  private readonly origin = new Int32Array(2);
  private goalOrigin: Int32Array | null = null;
  /** States are numbered in order of discovery. Those at the current depth are in [depthStart, depthEnd). */
  private depthStart = 0;
  private depthEnd = 1;
  private expandedCount = 0;

  constructor(
    space: StateSpace<Ghost>,
    goal: SearchGoal<Ghost>,
    steps = Infinity,
    first: StateRow = space.initialState,
  ) {
    this.space = space;
    this.goal = goal;
    this.maxSteps = steps;
    this.initialState = first;
    this.recentRows = new RecentRows(first.length);
    this.enqueueIfNew(first);
    if (goal.matchesState?.(space.toCluster(first))) this.outcome = { kind: 'found', run: [] };
    else if (steps === 0) this.outcome = { kind: 'none', isExhaustive: false };
  }

  /** The number of distinct states seen so far. */
  get stateCount(): number {
    return this.seen.size;
  }

  /** The fraction of the current depth that has been expanded, from 0 to 1. */
  get depthFraction(): number {
    return (this.expandedCount - this.depthStart) / Math.max(1, this.depthEnd - this.depthStart);
  }

  /** An estimate of the memory in use. */
  get estimatedBytes(): number {
    const queuedBytes = (this.stateCount - this.expandedCount) * this.initialState.byteLength;
    return this.seen.bytes + this.stateCount * this.origin.byteLength + queuedBytes + this.space.parts.estimatedBytes;
  }

  /** Expands up to `states` more states. Returns the outcome, or null if the search is not finished. */
  advance(states: number): SearchOutcome<Ghost> | null {
    const state = this.initialState.slice();
    for (let i = 0; i < states && this.outcome === null; i++) {
      this.origin[0] = this.expandedCount;
      this.origin[1] = 0;
      this.queue.take(this.expandedCount++, state);
      this.space.forEachStep(state, this.visit);
      if (this.goalOrigin !== null) this.outcome = { kind: 'found', run: this.runTo(this.goalOrigin) };
      else if (this.expandedCount === this.depthEnd) this.startNextDepth();
    }
    return this.outcome;
  }

  private readonly visit = (): void => {
    if (this.goalOrigin !== null) return;
    const { space, goal, origin } = this;
    const isNew = space.stepChangesState() && this.enqueueIfNew(space.nextState);
    const matchesEvent = goal.matchesEvent !== undefined && space.someEvent(goal.matchesEvent);
    if (
      matchesEvent ||
      goal.matchesStep?.(space.currentStep()) ||
      (isNew && goal.matchesState?.(space.toCluster(space.nextState)))
    )
      this.goalOrigin = origin.slice();
    origin[1]!++;
  };

  /** Queues the state if it is new, and returns whether it was. */
  private enqueueIfNew(state: StateRow): boolean {
    if (!this.recentRows.add(state)) return false;
    const { fingerprints } = this.space.parts;
    fingerprints.compute(state);
    if (!this.seen.add(fingerprints.low, fingerprints.high)) return false;
    this.queue.push(state);
    this.origins.push(this.origin);
    return true;
  }

  private startNextDepth(): void {
    this.depth++;
    this.depthStart = this.depthEnd;
    this.depthEnd = this.stateCount;
    const isExhaustive = this.depthStart === this.depthEnd;
    if (isExhaustive || this.depth === this.maxSteps) this.outcome = { kind: 'none', isExhaustive };
  }

  /**
   * Rebuilds the run by following parents. States keep the server ids with which they were first reached, so the path
   * is a real run.
   */
  private runTo(origin: Int32Array): readonly ModelStep<Ghost>[] {
    const stepIndexes = [origin[1]!];
    while (origin[0] !== 0) {
      this.origins.read(origin[0]!, origin);
      stepIndexes.unshift(origin[1]!);
    }
    let state = this.initialState;
    return stepIndexes.map((stepIndex) => {
      const next = successors(this.space, state)[stepIndex]!;
      state = next.state;
      return next.step;
    });
  }
}
