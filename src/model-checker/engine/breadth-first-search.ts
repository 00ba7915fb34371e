/**
 * Breadth first through all runs of a model, in slices. The first run that shows the goal is therefore a shortest one. Of a
 * state that is done with, only its fingerprint stays, its parent, and which of the parent's steps led to it.
 */
import { successors } from './scripted-steps.ts';
import { RecentRows } from './storage/recent-rows.ts';
import { RowStore } from './storage/row-store.ts';
import { FingerprintSet } from './storage/fingerprint-set.ts';
import type { StateSpace, StateRow } from './state-space.ts';
import type { SearchGoal, ModelStep } from './types.ts';

export type SearchOutcome<Ghost> =
  | { readonly kind: 'found'; readonly run: readonly ModelStep<Ghost>[] }
  /** `exhausted`: more steps would reach no new state. */
  | { readonly kind: 'none'; readonly exhausted: boolean };

export class BreadthFirstSearch<Ghost> {
  /** All runs of up to so many steps are checked. */
  depth = 0;
  /** Null while it can go on. */
  outcome: SearchOutcome<Ghost> | null = null;
  private readonly space: StateSpace<Ghost>;
  private readonly goal: SearchGoal<Ghost>;
  private readonly steps: number;
  private readonly first: StateRow;
  private readonly recent: RecentRows;
  private readonly seen = new FingerprintSet();
  private readonly queue = new RowStore();
  private readonly origins = new RowStore();
  /** The number of the state that is gone on from, and of the step from it. */
  private readonly origin = new Int32Array(2);
  private hit: Int32Array | null = null;
  /** States are numbered in the order in which they were seen. Those of the present depth lie from `from` to before `to`. */
  private from = 0;
  private to = 1;
  private done = 0;

  constructor(space: StateSpace<Ghost>, goal: SearchGoal<Ghost>, steps = Infinity, first: StateRow = space.first) {
    this.space = space;
    this.goal = goal;
    this.steps = steps;
    this.first = first;
    this.recent = new RecentRows(first.length);
    this.admit(first);
    if (goal.matchesState?.(space.cluster(first))) this.outcome = { kind: 'found', run: [] };
    else if (steps === 0) this.outcome = { kind: 'none', exhausted: false };
  }

  /** How many different states it has seen. */
  get states(): number {
    return this.seen.size;
  }

  /** How much of the next depth is checked, from 0 to 1. */
  get share(): number {
    return (this.done - this.from) / Math.max(1, this.to - this.from);
  }

  /** About how much memory it holds. */
  get bytes(): number {
    const waiting = (this.states - this.done) * this.first.byteLength;
    return this.seen.bytes + this.states * this.origin.byteLength + waiting + this.space.parts.bytes;
  }

  /** Goes on from so many more states. */
  advance(states: number): SearchOutcome<Ghost> | null {
    const state = this.first.slice();
    for (let i = 0; i < states && this.outcome === null; i++) {
      this.origin[0] = this.done;
      this.origin[1] = 0;
      this.queue.take(this.done++, state);
      this.space.each(state, this.visit);
      if (this.hit !== null) this.outcome = { kind: 'found', run: this.runTo(this.hit) };
      else if (this.done === this.to) this.deepen();
    }
    return this.outcome;
  }

  private readonly visit = (): void => {
    if (this.hit !== null) return;
    const { space, goal, origin } = this;
    const isNew = space.changes() && this.admit(space.next);
    const matchesEvent = goal.matchesEvent !== undefined && space.someEvent(goal.matchesEvent);
    if (matchesEvent || goal.matchesStep?.(space.taken()) || (isNew && goal.matchesState?.(space.cluster(space.next))))
      this.hit = origin.slice();
    origin[1]!++;
  };

  /** Whether the state is new. */
  private admit(state: StateRow): boolean {
    if (!this.recent.add(state)) return false;
    const { fingerprints } = this.space.parts;
    fingerprints.take(state);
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

  /** States are kept under the names with which they were first reached, so the steps to one are a real run. */
  private runTo(origin: Int32Array): readonly ModelStep<Ghost>[] {
    const turns = [origin[1]!];
    while (origin[0] !== 0) {
      this.origins.read(origin[0]!, origin);
      turns.unshift(origin[1]!);
    }
    let state = this.first;
    return turns.map((turn) => {
      const next = successors(this.space, state)[turn]!;
      state = next.state;
      return next.step;
    });
  }
}
