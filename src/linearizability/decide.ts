/**
 * Decides one key. Where the search is stuck, the operations around that place are tried alone: if no order explains
 * those few, none explains all, and the many orders of the rest need not be tried.
 */
import { type Bar, Bars, byClosing, precedes } from './bars.ts';
import type { Budget } from './budget.ts';
import type { Register } from './register.ts';
import { Search } from './search.ts';
import type { State } from './states.ts';

export type Decision =
  | { readonly outcome: 'possible'; readonly order: readonly Bar[] }
  /** No order explains the `suspects`, even if they alone are trusted. */
  | { readonly outcome: 'impossible'; readonly suspects: readonly Bar[] }
  | { readonly outcome: 'unknown'; readonly at: Bar };

const FIRST_PATIENCE = 20_000;

export function decide(register: Register, trusted: readonly Bar[], budget: Budget): Decision {
  const search = new Search(register, trusted, budget);
  const bars = new Bars(trusted.toSorted(byClosing));
  for (let patience = FIRST_PATIENCE; budget.left > 0; patience *= 2) {
    const outcome = search.run(patience);
    if (outcome === 'possible') return { outcome, order: search.order() };
    const steps = outcome === 'impossible' ? budget.left / 4 : patience;
    const suspects = refuteNear(register, bars, search.furthest, budget.part(steps));
    if (suspects !== null || outcome === 'impossible') return { outcome: 'impossible', suspects: suspects ?? trusted };
  }
  return { outcome: 'unknown', at: register.bars[search.furthest.position] ?? register.bars.at(-1)! };
}

function refuteNear(register: Register, trusted: Bars, stuck: State, budget: Budget): readonly Bar[] | null {
  for (let reach = 1; reach < trusted.all.length && budget.left > 0; reach *= 2) {
    const suspects = around(trusted, stuck, reach);
    const horizon = suspects.reduce((last, { closes }) => Math.max(last, closes), 0);
    const search = new Search(register, suspects, budget.part(budget.left / 2));
    if (search.run(Infinity, horizon) === 'impossible') return suspects;
  }
  return null;
}

/** About `reach` each of the bars that were placed last, that close nearby, and that open next. */
function around(trusted: Bars, stuck: State, reach: number): Bar[] {
  const { all } = trusted;
  const next = trusted.closedAt(stuck.position);
  const near = new Set<Bar>();
  for (let state: State | null = stuck; state !== null && near.size < reach; state = state.parent) {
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
