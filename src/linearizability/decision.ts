/**
 * Decides one key. Where the search is stuck, the operations around that place are tried alone: if no order explains
 * those few, none explains all, and the many orders of the rest need not be tried.
 */
import { type OperationInterval, type IntervalIndex, precedes } from './intervals.ts';
import type { StepBudget } from './budget.ts';
import type { Register } from './register.ts';
import { OrderSearch } from './search.ts';
import type { OrderSearchState } from './states.ts';

export type RegisterDecision =
  | { readonly outcome: 'possible'; readonly order: readonly OperationInterval[] }
  /** No order explains the `suspects`, even if they alone are trusted. */
  | { readonly outcome: 'impossible'; readonly suspects: readonly OperationInterval[] }
  | { readonly outcome: 'unknown'; readonly at: OperationInterval };

const FIRST_PATIENCE = 20_000;
/** What a search costs if nothing is in its way. */
const STEPS_PER_INTERVAL = 100;
const MORE_CAUTION = 8;
const SHORTEST_BEGINNING = 16;

export function decideRegister(
  register: Register,
  trusted: readonly OperationInterval[],
  budget: StepBudget,
): RegisterDecision {
  const search = new OrderSearch(register, trusted, budget);
  const { orphan } = search.space.readers;
  if (orphan !== null && new OrderSearch(register, orphan, budget.part(FIRST_PATIENCE)).run() === 'impossible') {
    return { outcome: 'impossible', suspects: orphan };
  }
  const bars = search.space.trusted;
  let cautious: OrderSearch | undefined;
  for (let patience = FIRST_PATIENCE; budget.left > 0; patience *= 2) {
    const outcome = search.run(patience);
    if (outcome === 'possible') return { outcome, order: search.order() };
    const suspects =
      outcome === 'impossible'
        ? (refuteNear(register, bars, search.furthest, budget.part(budget.left / 4)) ?? trusted)
        : (refuteNear(register, bars, search.furthest, budget.part(patience)) ??
          refuteEarlier(register, bars, search.furthest, budget.part(patience)));
    if (suspects !== null) return { outcome: 'impossible', suspects };
    if (search.furthest.doubt === 0 || patience < STEPS_PER_INTERVAL * trusted.length) continue;
    // An unanswered write that is missing here may have been used up too far away to go back for it.
    cautious ??= new OrderSearch(register, trusted, budget, MORE_CAUTION);
    if (cautious.run(patience / 2) === 'possible') return { outcome: 'possible', order: cautious.order() };
  }
  return { outcome: 'unknown', at: register.bars[search.furthest.position] ?? register.bars.at(-1)! };
}

/** A hard place must not hide a plain failure before it. Early ones are plainest: few outcomes are unknown by then. */
function refuteEarlier(
  register: Register,
  trusted: IntervalIndex,
  stuck: OrderSearchState,
  budget: StepBudget,
): readonly OperationInterval[] | null {
  const unreached = trusted.all.length - trusted.closedAt(stuck.position);
  for (let count = SHORTEST_BEGINNING; count < unreached && budget.left > 0; count *= 2) {
    const beginning = trusted.all.slice(-count);
    const search = new OrderSearch(register, beginning, budget.part(budget.left / 2));
    const outcome = search.run();
    if (outcome === 'possible') continue;
    const suspects = refuteNear(register, trusted, search.furthest, budget.part(budget.left / 2));
    if (suspects !== null || outcome === 'impossible') return suspects ?? beginning;
  }
  return null;
}

function refuteNear(
  register: Register,
  trusted: IntervalIndex,
  stuck: OrderSearchState,
  budget: StepBudget,
): readonly OperationInterval[] | null {
  for (let reach = 1; reach < trusted.all.length && budget.left > 0; reach *= 2) {
    const suspects = around(trusted, stuck, reach);
    const horizon = suspects.reduce((last, { closes }) => Math.max(last, closes), 0);
    const search = new OrderSearch(register, suspects, budget.part(budget.left / 2));
    if (search.run(Infinity, horizon) === 'impossible') return suspects;
  }
  return null;
}

/** About `reach` each of the bars that were placed last, that close nearby, and that open next. */
function around(trusted: IntervalIndex, stuck: OrderSearchState, reach: number): OperationInterval[] {
  const { all } = trusted;
  const next = trusted.closedAt(stuck.position);
  const near = new Set<OperationInterval>();
  for (let state: OrderSearchState | null = stuck; state !== null && near.size < reach; state = state.parent) {
    const { placed } = state;
    if (placed !== null && all[trusted.closedAt(placed.closes)] === placed) near.add(placed);
  }
  for (const bar of all.slice(Math.max(0, next - reach + 1), next + reach)) near.add(bar);
  for (let i = next, wanted = reach; i < all.length && wanted > 0; i++) {
    if (!precedes(all[i]!, all[next]!)) continue;
    near.add(all[i]!);
    wanted--;
  }
  return [...near];
}
