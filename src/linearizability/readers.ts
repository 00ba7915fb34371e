/** Who can have read from whom. The search uses it to see at once that a move leaves a result without a source. */
import { type OperationInterval, IntervalIndex, precedes } from './intervals.ts';
import type { StepBudget } from './budget.ts';
import { addToGroup, firstWhere } from './collections.ts';
import { ANYTHING, type ValueCondition, holdsForValue, stepsFor } from './conditions.ts';
import { knownValueAfter } from './model.ts';
import type { Register } from './register.ts';
import type { RegisterValue } from './types.ts';

export interface ValueReader {
  readonly bar: OperationInterval;
  /** One of these wrote the value that `bar` found. */
  readonly sources: readonly OperationInterval[];
  /** False if an increment of unknown result could have written it, too. */
  readonly certain: boolean;
}

/** A reader with more sources is not worth watching. */
const MAX_SOURCES = 8;
/** A row of unanswered increments that another reader has led to is followed only so far. */
const MAX_RETRACED = 4;

export class ReaderIndex {
  readonly byWrite = new Map<OperationInterval, ValueReader[]>();
  /** Values that were seen although only an increment of unknown result can have written them. */
  readonly gaps = new Set<ValueCondition>();
  /** The earliest result that has no source, with the operation that rules out older ones. Most failures are such. */
  orphan: readonly OperationInterval[] | null = null;
  readonly #register: Register;
  readonly #budget: StepBudget;
  /** Increments by their results. */
  readonly #counted = new Map<RegisterValue, IntervalIndex>();
  /** The earliest increment whose result is unknown. */
  readonly #firstUncounted: OperationInterval | undefined;
  /** The bars after which the value is known, each with the index of the next one that leaves another value. */
  readonly #known: { readonly bar: OperationInterval; readonly value: RegisterValue; nextOther: number }[] = [];
  readonly #followed = new Set<OperationInterval>();

  /** `trusted`: in the order of closing. */
  constructor(register: Register, trusted: ReadonlySet<OperationInterval>, budget: StepBudget) {
    this.#register = register;
    this.#budget = budget;
    const counted = new Map<RegisterValue, OperationInterval[]>();
    for (const bar of trusted) {
      const value = knownValueAfter(bar.answer);
      if (value === undefined) continue;
      this.#known.push({ bar, value, nextOther: this.#known.length + 1 });
      if (bar.request.op === 'increment') addToGroup(counted, value, bar);
    }
    for (const known of this.#known.toReversed()) {
      const next = this.#known[known.nextOther];
      if (next?.value === known.value) known.nextOther = next.nextOther;
    }
    for (const [value, bars] of counted) this.#counted.set(value, new IntervalIndex(bars));
    const increments = register.writes.increments.all;
    this.#firstUncounted = increments.findLast((bar) => !trusted.has(bar) || bar.answer === bar.request);
    for (const bar of trusted) if (bar.answer !== bar.request) this.#trace(bar);
  }

  /** Follows what `observer` saw back to the writes that can have made it. */
  #trace(observer: OperationInterval): void {
    let bar = observer;
    const { writes, precondition } = this.#register;
    let seen = precondition(bar.answer, ANYTHING);
    for (let certain = true, gaps = 0; seen.rule === null && this.#budget.left > 0;) {
      this.#budget.spend(stepsFor(seen));
      const fence = this.#lastOtherValue(bar, seen);
      const sources = this.#sourcesFor(bar, seen, fence?.closes ?? Infinity);
      if (sources === null) return;
      const uncounted = this.#firstUncounted;
      const mayBeCounted =
        uncounted !== undefined && !precedes(bar, uncounted) && writes.sourcesOf(seen).includes(writes.increments);
      certain &&= !mayBeCounted;
      const reader = { bar, sources, certain };
      for (const source of sources) addToGroup(this.byWrite, source, reader);

      const [source] = sources;
      if (source === undefined) {
        if (certain) this.orphan = fence === null || fence === observer ? [observer] : [observer, fence];
        if (!mayBeCounted || ++gaps > writes.unansweredIncrements || (gaps > MAX_RETRACED && this.gaps.has(seen)))
          return;
        this.gaps.add(seen);
        seen = precondition(uncounted.request, seen);
      } else {
        if (sources.length > 1 || source.request.op !== 'append' || this.#followed.has(source)) return;
        // An append passes on what it found, so it is a reader in its turn.
        this.#followed.add((bar = source));
        seen = precondition(source.request, seen);
      }
    }
  }

  /** The writes of `seen` that are neither too late for `bar` nor overwritten before it. Null if many, or none needed. */
  #sourcesFor(bar: OperationInterval, seen: ValueCondition, horizon: number): OperationInterval[] | null {
    const { writes, initial } = this.#register;
    if (horizon === Infinity && holdsForValue(seen, initial)) return null;
    const sources: OperationInterval[] = [];
    for (const group of writes.sourcesOf(seen)) {
      this.#budget.spend(MAX_SOURCES);
      for (const alike of group === writes.increments ? seen.listed.map((v) => this.#counted.get(v)) : [group]) {
        sources.push(...(alike?.openBetween(bar.opens, horizon, (other) => other !== bar, MAX_SOURCES + 1) ?? []));
      }
      if (sources.length > MAX_SOURCES) return null;
    }
    return sources;
  }

  /** The last called operation that precedes `bar` and left another value than `seen`. */
  #lastOtherValue(bar: OperationInterval, seen: ValueCondition): OperationInterval | null {
    const known = this.#known;
    for (let i = firstWhere(known.length, (k) => known[k]!.bar.closes > bar.closes); i < known.length;) {
      const other = known[i]!;
      this.#budget.spend(1);
      if (holdsForValue(seen, other.value)) i = other.nextOther;
      else if (precedes(other.bar, bar)) return other.bar;
      else i++;
    }
    return null;
  }
}
