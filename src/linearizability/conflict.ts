/** Narrows a key that no order explains down to its first wrong answer and the few answers that contradict it. */
import { type OperationInterval, byReturn, precedes } from './intervals.ts';
import type { StepBudget } from './budget.ts';
import { firstWhere } from './collections.ts';
import { decideRegister } from './decision.ts';
import { isReadOnly } from './model.ts';
import type { Register } from './register.ts';
import { type OrderSearchOutcome, OrderSearch } from './search.ts';

export interface RegisterFailure {
  readonly register: Register;
  /** Sorted by return. No order explains them; the last one is the answer with which the history went wrong. */
  readonly suspects: readonly OperationInterval[];
  /** Explains the answers before that one. */
  readonly order: readonly OperationInterval[];
}

/** So many writes, and so many other operations, are tried as the second of a pair. */
const PARTNERS = 16;

/** One of many trials, none of which may use up the budget. */
export const trySearch = (
  register: Register,
  trusted: readonly OperationInterval[],
  budget: StepBudget,
): OrderSearchOutcome => new OrderSearch(register, trusted, budget.part(budget.left / 8)).run();

/** The suspects up to the first return at which they are known to contradict each other. */
export function shortestFailingPrefix(
  register: Register,
  suspects: readonly OperationInterval[],
  budget: StepBudget,
): OperationInterval[] {
  const sorted = suspects.toSorted(byReturn);
  const last = firstWhere(
    sorted.length - 1,
    (i) => trySearch(register, sorted.slice(0, i + 1), budget) === 'impossible',
  );
  return sorted.slice(0, last + 1);
}

/** The search meets the last failure first. People want the first, which also stays the same as a history grows. */
export function firstFailure(
  register: Register,
  found: readonly OperationInterval[],
  budget: StepBudget,
): RegisterFailure {
  const answers = register.answered.toSorted(byReturn);
  let suspects = shortestFailingPrefix(register, found, budget.part(budget.left / 4));
  let order: readonly OperationInterval[] = [];
  for (let round = 0, right = 0; budget.left > 0; round++) {
    const wrong = answers.indexOf(suspects.at(-1)!);
    if (right >= wrong) break;
    // Bisection, but often there is no earlier failure, and one look at all earlier answers shows that.
    const count = round % 3 === 0 ? wrong : Math.ceil((right + wrong) / 2);
    const decision = decideRegister(register, answers.slice(0, count), budget.part(budget.left / 2));
    if (decision.outcome === 'impossible')
      suspects = shortestFailingPrefix(register, decision.suspects, budget.part(budget.left / 4));
    else right = count;
    if (decision.outcome === 'possible') order = decision.order;
  }
  return { register, suspects, order };
}

/** One answer if that is enough, else a pair, else a set from which none can be left out. Sorted by return. */
export function shrinkConflict(
  { register, suspects }: RegisterFailure,
  budget: StepBudget,
): { bars: OperationInterval[]; minimal: boolean } {
  const last = suspects.at(-1)!;
  const fails = (bars: readonly OperationInterval[]): boolean => trySearch(register, bars, budget) === 'impossible';
  if (suspects.length === 1 || fails([last])) return { bars: [last], minimal: true };

  const forPairs = budget.part(budget.left / 2);
  const partner = partnersOf(register, last).find((bar) => trySearch(register, [bar, last], forPairs) === 'impossible');
  let others = partner === undefined ? suspects.slice(0, -1) : [partner];
  // Delta debugging (Zeller and Hildebrandt): leave out halves, then quarters, and at last single operations.
  for (let size = others.length; size > 1;) {
    size = Math.ceil(Math.min(size, others.length) / 2);
    for (let i = 0; i < others.length && budget.left > 0;) {
      const fewer = others.toSpliced(i, size);
      if (fails([...fewer, last])) others = fewer;
      else i += size;
    }
  }
  const bars = [...others, last];
  return { bars, minimal: bars.every((_, i) => trySearch(register, bars.toSpliced(i, 1), budget) === 'possible') };
}

/** What a person would look at first: the latest writes that were done before the call, then the latest answers. */
function partnersOf({ answered }: Register, last: OperationInterval): OperationInterval[] {
  const earlier = answered.filter((bar) => byReturn(bar, last) < 0).sort((a, b) => byReturn(b, a));
  const writes = earlier.filter((bar) => precedes(bar, last) && !isReadOnly(bar.answer));
  return [...new Set([...writes.slice(0, PARTNERS), ...earlier.slice(0, PARTNERS)])];
}

/** So many wrong answers of one key are set aside in order to explain the others. */
const MAX_SET_ASIDE = 16;

/** An order for as many of the other answers as the budget allows. It holds no operation whose answer it ignores. */
export function findBestEffortOrder(
  { register, suspects, order }: RegisterFailure,
  budget: StepBudget,
): readonly OperationInterval[] {
  const first = suspects.at(-1)!;
  const wrong = new Set([first]);
  const isRight = (bar: OperationInterval): boolean => !wrong.has(bar);
  while (wrong.size <= MAX_SET_ASIDE && budget.left > 0) {
    const decision = decideRegister(register, register.answered.filter(isRight), budget);
    if (decision.outcome === 'possible') return decision.order.filter(isRight);
    if (decision.outcome === 'impossible')
      wrong.add(shortestFailingPrefix(register, decision.suspects, budget).at(-1)!);
  }
  return order.filter((bar) => bar.answer === bar.request || byReturn(bar, first) < 0);
}
