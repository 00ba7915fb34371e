/**
 * Moves the present through what is known of the run, and pauses. Of seeks that follow each other faster than they are
 * answered only the latest counts, so that dragging never lags behind the hand.
 */
import type { Moment } from '../../../history/index.ts';
import type { EventId, Micros } from '../../../sim/index.ts';
import type { SeekTarget } from '../../../workers/simulation/protocol.ts';
import type { Notices } from '../notices/notices.ts';
import { isHeld } from '../run/position.ts';
import type { RunState } from '../run/state.ts';
import type { SliceStore } from '../slice.ts';
import { storeText } from '../text.ts';
import type { ViewState } from '../view/state.ts';
import type { Player } from './player.ts';
import type { SearchActions } from './time-search.ts';

export interface SeekActions {
  /** One event forward, one back. */
  step(): void;
  stepBack(): void;
  /** Simulated microseconds; negative = back. */
  nudge(by: Micros): void;
  goToStart(): void;
  goToEnd(): void;
  /** While dragging, the latest request wins. Clamped to what is known. */
  seek(at: Micros): void;
  /** To just after this event (default) or just before it; it is selected. */
  seekEvent(event: EventId, side?: 'before' | 'after'): void;
  seekMoment(moment: Moment): void;
}

type State = ViewState & RunState;

interface Dependencies {
  readonly store: SliceStore<State>;
  readonly notices: Notices;
  readonly player: Pick<Player, 'move' | 'advanceTo' | 'whyCannotAdvance'>;
  readonly search: Pick<SearchActions, 'cancelSearch'>;
}

export function createSeek({ store, notices, player, search }: Dependencies): SeekActions {
  const { getState, setState } = store;
  /** Where the seek under way leads. */
  let seeking: SeekTarget | null = null;
  /** Where to go when it has been answered. */
  let next: SeekTarget | null = null;

  async function seek(to: SeekTarget): Promise<void> {
    search.cancelSearch();
    next = to;
    if (seeking !== null) return;
    while (next !== null) {
      seeking = next;
      next = null;
      await player.move({ type: 'seek', to: seeking });
    }
    seeking = null;
  }

  async function oneEvent(type: 'step' | 'stepBack'): Promise<void> {
    search.cancelSearch();
    const reply = await player.move({ type });
    if (!reply?.error) return followSelection(store);
    if (reply.error.kind === 'nothingBefore') notices.show('info', storeText.nothingBefore, 'transport');
    if (reply.error.kind !== 'nothingHappensNext') return;
    notices.show('info', player.whyCannotAdvance() || storeText.nothingHappensNext, 'transport');
  }

  /** The time that is shown, or will be when all that was asked for has been answered. */
  function time(): number {
    const target = next ?? seeking;
    return target?.kind === 'time' ? target.at : getState().clock;
  }

  return {
    step: () => void oneEvent('step'),
    stepBack: () => void oneEvent('stepBack'),
    nudge(by) {
      const { end, hold } = getState();
      const to = Math.max(0, Math.round(time() + by));
      if (to <= end.now) return void seek({ kind: 'time', at: to });
      search.cancelSearch();
      const still = player.whyCannotAdvance();
      if (still !== '') notices.show('info', still, 'transport');
      else if (hold === null) player.advanceTo(to);
      else void seek({ kind: 'end' });
    },
    goToStart: () => void seek({ kind: 'start' }),
    goToEnd() {
      if (isHeld(getState())) notices.show('info', player.whyCannotAdvance(), 'transport');
      else void seek({ kind: 'end' });
    },
    seek: (at) => void (Number.isFinite(at) && seek({ kind: 'time', at: Math.max(0, Math.round(at)) })),
    seekEvent(event, side = 'after') {
      setState({ selection: { kind: 'event', event } });
      void seek({ kind: side, event });
    },
    seekMoment: (moment) => void seek({ kind: 'moment', moment }),
  };
}

/** A selected event is the one that was looked at last: it moves along. What else is selected stays. */
function followSelection({ getState, setState }: SliceStore<State>): void {
  const { selection, events } = getState();
  if (selection.kind === 'event' && events > 0) setState({ selection: { kind: 'event', event: events - 1 } });
}
