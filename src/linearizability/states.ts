/** The states of the search and the moves between them. An order is built from its last operation to its first. */
import { type OperationInterval, IntervalIndex, byClosing } from './intervals.ts';
import type { StepBudget } from './budget.ts';
import { firstWhere } from './collections.ts';
import { ANYTHING, type ValueCondition, holdsForValue, implies, stepsFor, IMPOSSIBLE } from './conditions.ts';
import { isReadOnly, matchesRecordedResult } from './model.ts';
import { ReaderIndex } from './readers.ts';
import type { Register } from './register.ts';
import type { RegisterAction } from './types.ts';

export interface OrderSearchState {
  /** Every bar that closes before this position is dealt with. */
  readonly position: number;
  /** The open bars that have their place in the order, sorted by closing. */
  readonly taken: readonly OperationInterval[];
  /** What the key must hold for the order so far to give its results. */
  readonly condition: ValueCondition;
  /** The latest position at which the value did not matter. A write that was open then can go there unseen. */
  readonly unseenAt: number;
  /** How much the order so far relies on what is unlikely, such as operations that were never answered. */
  readonly doubt: number;
  readonly parent: OrderSearchState | null;
  /** What the move from `parent` put in front of the order. */
  readonly placed: OperationInterval | null;
}

/** A step is a look at one bar. Making a state costs about as much as this many. */
const STEPS_PER_STATE = 20;
/** Doubt is measured in positions: the search goes back so far for a plainer order before it accepts the move. */
const DOUBT = {
  unanswered: 16,
  // A cas fits in fewer places than a put, so it is used up first.
  unansweredCas: 10,
  readerLeftBehind: 48,
};

export const isTaken = ({ taken }: OrderSearchState, bar: OperationInterval): boolean =>
  taken[placeAmong(taken, bar)] === bar;
const placeAmong = (bars: readonly OperationInterval[], { closes }: OperationInterval): number =>
  firstWhere(bars.length, (i) => bars[i]!.closes >= closes);

/** The trusted operations must take effect and give their results. The others may take effect, with any result. */
export class OrderSearchSpace {
  readonly start: OrderSearchState;
  readonly trusted: IntervalIndex;
  readonly #isTrusted: ReadonlySet<OperationInterval>;
  readonly #reads: IntervalIndex;
  readonly readers: ReaderIndex;
  readonly #register: Register;
  readonly #budget: StepBudget;

  constructor(register: Register, trusted: readonly OperationInterval[], budget: StepBudget) {
    this.trusted = new IntervalIndex(trusted.toSorted(byClosing));
    this.#isTrusted = new Set(this.trusted.all);
    this.#reads = new IntervalIndex(this.trusted.all.filter(({ answer }) => isReadOnly(answer)));
    this.readers = new ReaderIndex(register, this.#isTrusted, budget);
    this.#register = register;
    this.#budget = budget;
    budget.spend(STEPS_PER_STATE * (1 + trusted.length));
    const position = trusted.reduce((first, { opens }) => Math.min(first, opens), register.bars.length);
    this.start = {
      position,
      taken: [],
      condition: ANYTHING,
      unseenAt: position,
      doubt: 0,
      parent: null,
      placed: null,
    };
  }

  isGoal({ position, condition }: OrderSearchState): boolean {
    return position > (this.trusted.all.at(-1)?.closes ?? -1) && holdsForValue(condition, this.#register.initial);
  }

  /** Whether the bar has a result that counts. */
  observes(bar: OperationInterval): boolean {
    return bar.answer !== bar.request && this.#isTrusted.has(bar);
  }

  /** Whether the bar must be taken before it closes. */
  isOwed(state: OrderSearchState, bar: OperationInterval): boolean {
    return (bar.answer !== bar.request || bar.opens > state.unseenAt) && this.#isTrusted.has(bar);
  }

  /** A read that asks no more than the condition does can be placed at once: no other move is better. */
  freeMove(state: OrderSearchState): OrderSearchState | null {
    const { condition } = state;
    if (condition === ANYTHING) return null;
    const isImplied = ({ answer }: OperationInterval): boolean =>
      condition.rule === null
        ? condition.listed.every((value) => matchesRecordedResult(answer, value))
        : answer.op !== 'get' && this.#register.precondition(answer, condition) === condition;
    const [read] = this.#available(state, this.#reads, isImplied, 1);
    return read === undefined ? null : this.#next(state, read, condition, 0);
  }

  /** Deals with the bar that closes next. This is usually all it takes. The more promising move comes first. */
  plainMoves(state: OrderSearchState): (OrderSearchState | null)[] {
    const bar = this.#register.bars[state.position];
    if (bar === undefined) return [];
    const taking = this.#take(state, bar);
    if (this.isOwed(state, bar)) return [taking];
    return [taking, this.#next(state, null, state.condition, this.#doubtWithout(state, bar))];
  }

  /** Takes a bar before it has to be taken. Of bars that do the same, only the one that closes first is tried. */
  otherMoves(state: OrderSearchState): (OrderSearchState | null)[] {
    const closing = this.#register.bars[state.position];
    // Everything can wait until a get that does not count has closed.
    if (closing === undefined || (closing.request.op === 'get' && !this.observes(closing))) return [];
    const owed = this.#available(state, this.trusted, (bar) => this.isOwed(state, bar));
    const tried = new Set<RegisterAction>();
    const settled = new Set<RegisterAction>();
    const moves: (OrderSearchState | null)[] = [];
    for (const bar of [...owed, ...this.#spareWrites(state)].sort(byClosing)) {
      const action = this.#actionOf(bar);
      const isOwed = this.isOwed(state, bar);
      if ((isOwed ? settled : tried).has(action)) continue;
      tried.add(action);
      // A spare write does not stand in for one that is owed, unless it hides that one.
      if (isOwed || action.op === 'put') settled.add(action);
      if (bar.closes > state.position) moves.push(this.#take(state, bar));
    }
    return moves;
  }

  /** Writes that need not be taken, but might make the condition true. */
  #spareWrites(state: OrderSearchState): OperationInterval[] {
    const { writes } = this.#register;
    const isSpare = (bar: OperationInterval): boolean => !this.isOwed(state, bar);
    if (state.condition === ANYTHING) return [];
    if (state.condition.rule !== null) return this.#available(state, writes.all, isSpare);
    return writes.sourcesOf(state.condition).flatMap((alike) => this.#available(state, alike, isSpare, 1));
  }

  #available(
    state: OrderSearchState,
    bars: IntervalIndex,
    test: (bar: OperationInterval) => boolean,
    most?: number,
  ): OperationInterval[] {
    let steps = 1;
    const passes = (bar: OperationInterval): boolean => {
      steps++;
      return !isTaken(state, bar) && test(bar);
    };
    const found = bars.openBetween(state.position, state.position, passes, most);
    this.#budget.spend(steps);
    return found;
  }

  #actionOf(bar: OperationInterval): RegisterAction {
    return this.observes(bar) ? bar.answer : bar.request;
  }

  #take(state: OrderSearchState, bar: OperationInterval): OrderSearchState | null {
    const isSpare = !this.isOwed(state, bar);
    const action = this.#actionOf(bar);
    // A spare write is taken only for its effect.
    const effective = isSpare && action.op === 'cas' ? { ...action, result: true } : action;
    const condition = this.#register.precondition(effective, state.condition);
    this.#budget.spend(stepsFor(state.condition));
    if (condition === IMPOSSIBLE || (isSpare && implies(condition, state.condition))) return null;
    if (isSpare && action.op === 'increment' && this.#isTooLow(state, condition)) return null;
    const doubt =
      isSpare && this.#isGuess(state, bar) ? DOUBT[action.op === 'cas' ? 'unansweredCas' : 'unanswered'] : 0;
    return this.#next(state, bar, condition, doubt + this.#doubtWithout(state, bar));
  }

  /** Whether this uses up a write that is open to the end, although no result shows that it took effect. */
  #isGuess({ position, condition }: OrderSearchState, write: OperationInterval): boolean {
    if (write.opens > 0 || write.closes === position) return false;
    if (write.request.op === 'increment') return !this.readers.gaps.has(condition);
    return !this.readers.byWrite.get(write)?.some(({ sources }) => sources.length === 1);
  }

  /** A write that is taken or closes is lost to those of its readers that have no place yet. */
  #doubtWithout(state: OrderSearchState, write: OperationInterval): number {
    const isLeft = (bar: OperationInterval): boolean =>
      bar !== write && bar.closes >= state.position && !isTaken(state, bar);
    let doubt = 0;
    for (const { bar, sources, certain } of this.readers.byWrite.get(write) ?? []) {
      this.#budget.spend(1);
      if (!isLeft(bar) || sources.some(isLeft)) continue;
      if (certain) return Infinity;
      doubt = DOUBT.readerLeftBehind;
    }
    return doubt;
  }

  /** While there are only increments, a number cannot be lower than one that was seen before it. */
  #isTooLow(state: OrderSearchState, { rule, listed }: ValueCondition): boolean {
    const [next] = this.trusted.openBetween(state.position, Infinity, (bar) => !isTaken(state, bar), 1);
    if (rule !== null || next === undefined) return false;
    if (next.answer.op !== 'get' && next.answer.op !== 'increment') return false;
    const seen = Number(next.answer.result);
    return (
      listed.every((value) => Number(value) < seen) && this.#register.writes.onlyIncrement(state.position, next.closes)
    );
  }

  /** Places a bar, or with null lets the next one close. Null if that leads nowhere. */
  #next(
    parent: OrderSearchState,
    placed: OperationInterval | null,
    condition: ValueCondition,
    doubt: number,
  ): OrderSearchState | null {
    if (doubt === Infinity) return null;
    this.#budget.spend(STEPS_PER_STATE + parent.taken.length);
    let { position, taken } = parent;
    if (placed === null || placed.closes === position) {
      let closed = 0;
      for (position++; taken[closed]?.closes === position; position++) closed++;
      if (closed > 0) taken = taken.slice(closed);
    } else taken = taken.toSpliced(placeAmong(taken, placed), 0, placed);
    if (!this.#register.writes.canReach(condition, position, taken)) return null;
    const unseenAt = condition === ANYTHING ? position : parent.unseenAt;
    return { position, taken, condition, unseenAt, doubt: parent.doubt + doubt, parent, placed };
  }
}
