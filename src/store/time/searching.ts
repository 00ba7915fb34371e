/**
 * Searches through time: to the next event of interest, to the next message, until a condition holds. The worker searches
 * in slices, so the page sees the search go by and can give it up where it is.
 */
import { formatClock } from '../../narration/numbers.ts';
import { type CommandArgs, Mark, type Micros, type Run } from '../../sim/types.ts';
import type { Goal } from '../../worker/protocol.ts';
import type { Parts } from '../parts.ts';
import { words } from '../words.ts';
import type { Move } from './player.ts';
import { isHeld, whyStill } from './playing.ts';
import type { Interest, Search } from './state.ts';

export interface SearchActions {
  /** To the next, or the last, event of the kinds in `interests`; the message step to the next that arrives. */
  nextKey(): void;
  previousKey(): void;
  nextMessage(): void;
  previousMessage(): void;
  /** Goes on until a condition of the registry holds; progress in `search`. */
  runUntil(condition: string, args: CommandArgs): void;
  /** Goes on to a time beyond what is known; progress in `search`. */
  runTo(at: Micros): void;
  cancelSearch(): void;
  setInterests(interests: readonly Interest[]): void;
}

type Searched = Extract<Move, { until: Micros }>;
/** What is searched for, and how. */
type Aim = Searched extends infer S ? (S extends Searched ? Omit<S, 'until' | 'budgetMs' | 'begins'> : never) : never;

/** Simulated microseconds beyond what is known: what usually comes soon, and what may take its time. */
const SOON = 60_000_000;
const FURTHEST = 3_600_000_000;
/** Wall milliseconds of one slice. */
const SLICE = 30;

export function createSearching(parts: Parts): SearchActions {
  const { getState, setState } = parts.store;
  let search: Search | null = null;

  /** True when the goal was met, false when it was not, null when somebody gave it up. */
  async function find(label: string, aim: Aim, furthest: Micros): Promise<boolean | null> {
    const { clock, end } = getState();
    const mine: Search = { label, from: clock };
    search = mine;
    setState({ search });
    const until = Math.max(clock, end.now) + furthest;
    let met: boolean | null = null;
    let begins = true;
    while (search === mine && met === null) {
      const answer = await parts.player.move({ ...aim, begins, until, budgetMs: SLICE });
      begins = false;
      if (search !== mine) return null;
      if (answer?.type === 'failed' && answer.problem.message !== '') {
        parts.notices.say('problem', answer.problem.message, 'transport');
      }
      const told = answer?.type === 'frame' ? answer.frame.search : null;
      if (told === null) break;
      if (told.found || told.over) met = told.found;
    }
    if (search === mine) cancelSearch();
    return met;
  }
  function cancelSearch(): void {
    if (search === null) return;
    search = null;
    setState({ search });
  }

  /** The event that was found, shown in the place of one that was selected before it. */
  function selectFound(always: boolean): void {
    const { selection, events } = getState();
    if (always || selection.kind === 'event' || selection.kind === 'none') {
      setState({ selection: { kind: 'event', event: events - 1 } });
    }
  }

  async function go(goal: Goal, direction: 1 | -1, label: string, nothing: string): Promise<void> {
    const met = await find(label, { type: 'find', goal, direction }, SOON);
    if (met === true) selectFound(false);
    if (met === false) parts.notices.say('info', direction === 1 ? ahead(nothing) : nothing, 'transport');
  }
  /** Where time does not pass by itself, or nobody may look further, nothing was looked for in vain but in what is known. */
  function ahead(nothing: string): string {
    if (isHeld(getState())) return whyStill(getState());
    return endsByHand(getState().run) ? words.nothingByItself : nothing;
  }
  const marks = (): Goal => ({ kind: 'marks', marks: marksOf(getState().interests) });

  return {
    nextKey: () => void go(marks(), 1, words.lookingForKey, words.noKeyAhead),
    previousKey: () => void go(marks(), -1, words.lookingForKey, words.noKeyBefore),
    nextMessage: () => void go({ kind: 'message' }, 1, words.lookingForMessage, words.noMessageAhead),
    previousMessage: () => void go({ kind: 'message' }, -1, words.lookingForMessage, words.noMessageBefore),
    async runUntil(condition, given) {
      // The dialog that offers the conditions has loaded them.
      const { notFoundText, parseCondition, runUntilText } = await import('../../narration/searching.ts');
      const parsed = parseCondition({ name: condition, args: given });
      if (!parsed.ok) return parts.notices.say('problem', parsed.problem, 'transport');
      const { name, args } = parsed.condition;
      const met = await find(runUntilText(name, args), { type: 'runUntil', name, args }, FURTHEST);
      if (met === true) selectFound(true);
      if (met === false) parts.notices.say('info', ahead(notFoundText(name, args, FURTHEST)), 'transport');
    },
    runTo(at) {
      const { clock, end, manual } = getState();
      if (manual) parts.notices.say('info', words.nothingByItself, 'transport');
      else
        void find(
          words.runningOn(formatClock(at)),
          { type: 'find', goal: { kind: 'time' }, direction: 1 },
          at - Math.max(clock, end.now),
        ).then((met) => met === false && parts.notices.say('info', ahead(''), 'transport'));
    },
    cancelSearch,
    setInterests: (interests) => setState({ interests }),
  };
}

/** Whether the clock is manual at the end of what is known. */
function endsByHand(run: Run | null): boolean {
  const last = run?.commands.findLast(({ name }) => name === 'setClock');
  return (last?.args['clock'] ?? run?.clock) === 'manual';
}

/** Interests in the simulator's marks. */
const MARKS: Record<Interest, number> = {
  role: Mark.role,
  vote: Mark.vote,
  refusal: Mark.refusal,
  // What becomes of entries: they are committed, or removed.
  commit: Mark.commit | Mark.truncate,
  apply: Mark.apply,
  client: Mark.client,
  // Whatever the reader did: what mends a fault is worth a stop as well.
  fault: Mark.act,
  violation: Mark.violation,
};

const marksOf = (interests: readonly Interest[]): number =>
  interests.reduce((marks, interest) => marks | MARKS[interest], 0);
