/**
 * A breadth-first search of a model's runs that can be advanced in slices. The first run that reaches the goal is a
 * shortest one. For each explored state, it keeps only a fingerprint, the parent, and the index of the step from the
 * parent.
 */
import { successors } from './scripted-steps.ts';
import { RecentRows } from './storage/recent-rows.ts';
import { RowStore } from './storage/row-store.ts';
import { FingerprintSet } from './storage/fingerprint-set.ts';
import type { StateSpace, StateRow } from './state-space.ts';
import type { SearchGoal, ModelStep } from './types.ts';

export type SearchOutcome<Ghost> =
  | { readonly kind: 'found'; readonly run: readonly ModelStep<Ghost>[] }
  /** `exhausted` is true if a higher step bound would not reach any new state. */
  | { readonly kind: 'none'; readonly exhausted: boolean };

export class BreadthFirstSearch<Ghost> {
  /** All runs with up to this many steps have been checked. */
  depth = 0;
  /** Null until the search ends. */
  outcome: SearchOutcome<Ghost> | null = null;
  private readonly space: StateSpace<Ghost>;
  private readonly goal: SearchGoal<Ghost>;
  private readonly steps: number;
  private readonly first: StateRow;
  private readonly recent: RecentRows;
  private readonly seen = new FingerprintSet();
  private readonly queue = new RowStore();
  private readonly origins = new RowStore();
  /** The number of the state being expanded, and the index of the step being visited. */
  private readonly origin = new Int32Array(2);
  private goalOrigin: Int32Array | null = null;
  /** States are numbered in order of discovery. Those at the current depth range from `from` to `to` (exclusive). */
  private from = 0;
  private to = 1;
  private expanded = 0;

  constructor(space: StateSpace<Ghost>, goal: SearchGoal<Ghost>, steps = Infinity, first: StateRow = space.first) {
    this.space = space;
    this.goal = goal;
    this.steps = steps;
    this.first = first;
    this.recent = new RecentRows(first.length);
    this.enqueueIfNew(first);
    if (goal.matchesState?.(space.cluster(first))) this.outcome = { kind: 'found', run: [] };
    else if (steps === 0) this.outcome = { kind: 'none', exhausted: false };
  }

  /** The number of distinct states seen so far. */
  get states(): number {
    return this.seen.size;
  }

  /** The fraction of the current depth that has been expanded, from 0 to 1. */
  get depthFraction(): number {
    return (this.expanded - this.from) / Math.max(1, this.to - this.from);
  }

  /** An estimate of the memory in use. */
  get bytes(): number {
    const queuedBytes = (this.states - this.expanded) * this.first.byteLength;
    return this.seen.bytes + this.states * this.origin.byteLength + queuedBytes + this.space.parts.bytes;
  }

  /** Expands up to `states` more states. Returns the outcome, or null if the search is not finished. */
  advance(states: number): SearchOutcome<Ghost> | null {
    const state = this.first.slice();
    for (let i = 0; i < states && this.outcome === null; i++) {
      this.origin[0] = this.expanded;
      this.origin[1] = 0;
      this.queue.take(this.expanded++, state);
      this.space.each(state, this.visit);
      if (this.goalOrigin !== null) this.outcome = { kind: 'found', run: this.runTo(this.goalOrigin) };
      else if (this.expanded === this.to) this.deepen();
    }
    return this.outcome;
  }

  private readonly visit = (): void => {
    if (this.goalOrigin !== null) return;
    const { space, goal, origin } = this;
    // `space.next` is the state after the step being visited, and `changes()` says whether it differs.
    const isNew = space.changes() && this.enqueueIfNew(space.next);
    const matchesEvent = goal.matchesEvent !== undefined && space.someEvent(goal.matchesEvent);
    if (
      matchesEvent ||
      goal.matchesStep?.(space.currentStep()) ||
      (isNew && goal.matchesState?.(space.cluster(space.next)))
    )
      this.goalOrigin = origin.slice();
    origin[1]!++;
  };

  /** Queues the state if it is new, and returns whether it was. */
  private enqueueIfNew(state: StateRow): boolean {
    if (!this.recent.add(state)) return false;
    const { fingerprints } = this.space.parts;
    fingerprints.compute(state);
    if (!this.seen.add(fingerprints.low, fingerprints.high)) return false;
    this.queue.push(state);
    this.origins.push(this.origin);
    return true;
  }

  private deepen(): void {
    this.depth++;
    this.from = this.to;
    this.to = this.states;
    const exhausted = this.from === this.to;
    if (exhausted || this.depth === this.steps) this.outcome = { kind: 'none', exhausted };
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
    let state = this.first;
    return stepIndexes.map((stepIndex) => {
      const next = successors(this.space, state)[stepIndex]!;
      state = next.state;
      return next.step;
    });
  }
}
