/**
 * Searches through time for a key event, a message or a condition. The worker searches in slices, so the page can show
 * the progress and cancel the search at any point.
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
  /** Goes to the next event of one of the kinds in `interests`. */
  nextKeyEvent(): void;
  previousKeyEvent(): void;
  nextMessage(): void;
  previousMessage(): void;
  /** Advances until the named condition is met. The `search` state is set in the meantime. */
  runUntil(condition: string, args: CommandArgs): void;
  /** Advances to a time past the recorded end. The `search` state is set in the meantime. */
  runTo(at: Micros): void;
  cancelSearch(): void;
  setInterests(interests: readonly KeyEventKind[]): void;
}

type SliceRequest = Extract<MoveRequest, { until: Micros }>;
/** A search request without the fields that `find` fills in. */
type SearchRequest = SliceRequest extends infer S
  ? S extends SliceRequest
    ? Omit<S, 'until' | 'budgetMs' | 'begins'>
    : never
  : never;

/**
 * How far past the recorded end to search, in simulated microseconds: a minute for events, and an hour for conditions.
 */
const EVENT_SEARCH_RANGE = 60_000_000;
const CONDITION_SEARCH_RANGE = 3_600_000_000;
/** The real time per slice. */
const SLICE_MS = 30;

type State = ViewState & RunState & PlaybackState;

interface Dependencies {
  readonly store: SliceStore<State>;
  readonly notices: Notices;
  readonly player: Pick<Player, 'move' | 'whyCannotAdvance'>;
}

export function createSearch({ store, notices, player }: Dependencies): SearchActions {
  const { getState, setState } = store;
  let search: TimeSearch | null = null;

  /** Resolves with whether the goal was met, or with null if the search was canceled or failed. */
  async function find(label: string, request: SearchRequest, range: Micros): Promise<boolean | null> {
    const { clock, end } = getState();
    const thisSearch: TimeSearch = { label, from: clock };
    search = thisSearch;
    setState({ search });
    const until = Math.max(clock, end.now) + range;
    let isGoalMet: boolean | null = null;
    let isFirstSlice = true;
    while (search === thisSearch && isGoalMet === null) {
      const reply = await player.move({ ...request, begins: isFirstSlice, until, budgetMs: SLICE_MS });
      isFirstSlice = false;
      if (search !== thisSearch) return null;
      if (reply?.error && reply.error.message !== '') {
        notices.show('problem', reply.error.message, 'transport');
      }
      const result = reply?.value?.search ?? null;
      if (result === null) break;
      // `over` means that the search has ended, so no further slice is needed.
      if (result.found || result.over) isGoalMet = result.found;
    }
    if (search === thisSearch) cancelSearch();
    return isGoalMet;
  }
  function cancelSearch(): void {
    if (search === null) return;
    search = null;
    setState({ search });
  }

  /** Selects the event that was found. Unless `always` is set, a selected server, message or entry stays selected. */
  function selectFound(always: boolean): void {
    const { selection, events } = getState();
    if (always || selection.kind === 'event' || selection.kind === 'none') {
      setState({ selection: { kind: 'event', event: events - 1 } });
    }
  }

  async function findEvent(
    goal: EventSearchGoal,
    direction: 1 | -1,
    label: string,
    notFoundText: string,
  ): Promise<void> {
    const isGoalMet = await find(label, { type: 'findEvent', goal, direction }, EVENT_SEARCH_RANGE);
    if (isGoalMet === true) selectFound(false);
    if (isGoalMet === false)
      notices.show('info', direction === 1 ? whyNotFound(notFoundText) : notFoundText, 'transport');
  }
  /** Explains a failed forward search. A lesson's hold or the manual clock takes precedence as the reason. */
  function whyNotFound(notFoundText: string): string {
    if (isHeld(getState())) return player.whyCannotAdvance();
    return endsOnManualClock(getState().run) ? storeText.manualClockIdle : notFoundText;
  }
  const marks = (): EventSearchGoal => ({ kind: 'marks', marks: marksOf(getState().interests) });

  return {
    nextKeyEvent: () => void findEvent(marks(), 1, storeText.lookingForKey, storeText.noKeyAhead),
    previousKeyEvent: () => void findEvent(marks(), -1, storeText.lookingForKey, storeText.noKeyBefore),
    nextMessage: () => void findEvent({ kind: 'message' }, 1, storeText.lookingForMessage, storeText.noMessageAhead),
    previousMessage: () =>
      void findEvent({ kind: 'message' }, -1, storeText.lookingForMessage, storeText.noMessageBefore),
    async runUntil(condition, rawArgs) {
      // This import is fast, because the "Run until" dialog has already loaded the module.
      const { conditionNotReachedText, parseCondition, runUntilText } =
        await import('../../../narration/navigation/run-until.ts');
      const parsed = parseCondition({ name: condition, args: rawArgs });
      if (!parsed.ok) return notices.show('problem', parsed.problem, 'transport');
      const { name, args } = parsed.condition;
      const isGoalMet = await find(runUntilText(name, args), { type: 'runUntil', name, args }, CONDITION_SEARCH_RANGE);
      if (isGoalMet === true) selectFound(true);
      if (isGoalMet === false)
        notices.show('info', whyNotFound(conditionNotReachedText(name, args, CONDITION_SEARCH_RANGE)), 'transport');
    },
    runTo(at) {
      const { clock, end, manual } = getState();
      if (manual) notices.show('info', storeText.manualClockIdle, 'transport');
      else
        void find(
          storeText.runningUntil(formatClock(at)),
          { type: 'findEvent', goal: { kind: 'time' }, direction: 1 },
          at - Math.max(clock, end.now),
        ).then((isGoalMet) => isGoalMet === false && notices.show('info', whyNotFound(''), 'transport'));
    },
    cancelSearch,
    setInterests: (interests) => setState({ interests }),
  };
}

/** The simulator's event marks for each kind of key event. */
const MARKS_BY_KIND: Record<KeyEventKind, number> = {
  role: EventMark.role,
  vote: EventMark.vote,
  refusal: EventMark.refusal,
  // This kind covers both possible fates of an entry: it is committed or deleted.
  commit: EventMark.commit | EventMark.truncate,
  apply: EventMark.apply,
  client: EventMark.client,
  // This kind covers every user action, because repairing a fault is worth a stop too.
  fault: EventMark.userAction,
  violation: EventMark.violation,
};

const marksOf = (interests: readonly KeyEventKind[]): number =>
  interests.reduce((marks, interest) => marks | MARKS_BY_KIND[interest], 0);
