/**
 * Searches through time: to the next event of interest, to the next message, until a condition holds. The worker searches
 * in slices, so the page sees the search go by and can give it up where it is.
 */
import { formatClock } from '../../../narration/core/numbers.ts';
import type { CommandArgs } from '../../../sim/index.ts';
import { EventMark, type Micros } from '../../../sim/state/types.ts';
import type { EventSearchGoal, MoveRequest } from '../../../workers/simulation/protocol.ts';
import type { Notices } from '../notices/notices.ts';
import { endsOnManualClock, isHeld } from '../run/position.ts';
import type { RunState } from '../run/state.ts';
import type { SliceStore } from '../slice.ts';
import { storeText } from '../text.ts';
import type { ViewState } from '../view/state.ts';
import type { Player } from './player.ts';
import type { KeyEventKind, PlaybackState, TimeSearch } from './state.ts';

export interface SearchActions {
  /** To the next, or the last, event of the kinds in `interests`; the message step to the next that arrives. */
  nextKeyEvent(): void;
  previousKeyEvent(): void;
  nextMessage(): void;
  previousMessage(): void;
  /** Goes on until a condition of the registry holds; progress in `search`. */
  runUntil(condition: string, args: CommandArgs): void;
  /** Goes on to a time beyond what is known; progress in `search`. */
  runTo(at: Micros): void;
  cancelSearch(): void;
  setInterests(interests: readonly KeyEventKind[]): void;
}

type Searched = Extract<MoveRequest, { until: Micros }>;
/** What is searched for, and how. */
type Aim = Searched extends infer S ? (S extends Searched ? Omit<S, 'until' | 'budgetMs' | 'begins'> : never) : never;

/** Simulated microseconds beyond what is known: what usually comes soon, and what may take its time. */
const SOON = 60_000_000;
const FURTHEST = 3_600_000_000;
/** Wall milliseconds of one slice. */
const SLICE = 30;

type State = ViewState & RunState & PlaybackState;

interface Dependencies {
  readonly store: SliceStore<State>;
  readonly notices: Notices;
  readonly player: Pick<Player, 'move' | 'whyCannotAdvance'>;
}

export function createSearch({ store, notices, player }: Dependencies): SearchActions {
  const { getState, setState } = store;
  let search: TimeSearch | null = null;

  /** True when the goal was met, false when it was not, null when somebody gave it up. */
  async function find(label: string, aim: Aim, furthest: Micros): Promise<boolean | null> {
    const { clock, end } = getState();
    const mine: TimeSearch = { label, from: clock };
    search = mine;
    setState({ search });
    const until = Math.max(clock, end.now) + furthest;
    let met: boolean | null = null;
    let begins = true;
    while (search === mine && met === null) {
      const reply = await player.move({ ...aim, begins, until, budgetMs: SLICE });
      begins = false;
      if (search !== mine) return null;
      if (reply?.error && reply.error.message !== '') {
        notices.show('problem', reply.error.message, 'transport');
      }
      const told = reply?.value?.search ?? null;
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

  async function go(goal: EventSearchGoal, direction: 1 | -1, label: string, nothing: string): Promise<void> {
    const met = await find(label, { type: 'findEvent', goal, direction }, SOON);
    if (met === true) selectFound(false);
    if (met === false) notices.show('info', direction === 1 ? ahead(nothing) : nothing, 'transport');
  }
  /** Where time does not pass by itself, or nobody may look further, nothing was looked for in vain but in what is known. */
  function ahead(nothing: string): string {
    if (isHeld(getState())) return player.whyCannotAdvance();
    return endsOnManualClock(getState().run) ? storeText.nothingByItself : nothing;
  }
  const marks = (): EventSearchGoal => ({ kind: 'marks', marks: marksOf(getState().interests) });

  return {
    nextKeyEvent: () => void go(marks(), 1, storeText.lookingForKey, storeText.noKeyAhead),
    previousKeyEvent: () => void go(marks(), -1, storeText.lookingForKey, storeText.noKeyBefore),
    nextMessage: () => void go({ kind: 'message' }, 1, storeText.lookingForMessage, storeText.noMessageAhead),
    previousMessage: () => void go({ kind: 'message' }, -1, storeText.lookingForMessage, storeText.noMessageBefore),
    async runUntil(condition, given) {
      // The dialog that offers the conditions has loaded them.
      const { conditionNotReachedText, parseCondition, runUntilText } =
        await import('../../../narration/navigation/run-until.ts');
      const parsed = parseCondition({ name: condition, args: given });
      if (!parsed.ok) return notices.show('problem', parsed.problem, 'transport');
      const { name, args } = parsed.condition;
      const met = await find(runUntilText(name, args), { type: 'runUntil', name, args }, FURTHEST);
      if (met === true) selectFound(true);
      if (met === false) notices.show('info', ahead(conditionNotReachedText(name, args, FURTHEST)), 'transport');
    },
    runTo(at) {
      const { clock, end, manual } = getState();
      if (manual) notices.show('info', storeText.nothingByItself, 'transport');
      else
        void find(
          storeText.runningOn(formatClock(at)),
          { type: 'findEvent', goal: { kind: 'time' }, direction: 1 },
          at - Math.max(clock, end.now),
        ).then((met) => met === false && notices.show('info', ahead(''), 'transport'));
    },
    cancelSearch,
    setInterests: (interests) => setState({ interests }),
  };
}

/** Interests in the simulator's marks. */
const MARKS: Record<KeyEventKind, number> = {
  role: EventMark.role,
  vote: EventMark.vote,
  refusal: EventMark.refusal,
  // What becomes of entries: they are committed, or removed.
  commit: EventMark.commit | EventMark.truncate,
  apply: EventMark.apply,
  client: EventMark.client,
  // Whatever the reader did: what mends a fault is worth a stop as well.
  fault: EventMark.act,
  violation: EventMark.violation,
};

const marksOf = (interests: readonly KeyEventKind[]): number =>
  interests.reduce((marks, interest) => marks | MARKS[interest], 0);
