/**
 * Leads a run from place to place for a lesson: holds it where a question is asked, plays it up to a moment, and waits
 * for what the reader is to do.
 */
import type { Moment } from '../../../history/index.ts';
import type { CommandArgs } from '../../../sim/index.ts';
import type { Player } from '../playback/player.ts';
import { hasReached } from '../run/position.ts';
import type { RunState } from '../run/state.ts';
import type { SliceStore } from '../slice.ts';

export interface RunControl {
  /** Nobody looks beyond this moment from now on; null frees the run. False when the worker is gone or knows no such moment. */
  hold(moment: Moment | null): Promise<boolean>;
  /**
   * Plays on to a moment and pauses there; `closely`, where it decides something; `slow`, at about half the speed too. The
   * reader may pause, play on or step meanwhile. True when the present has come there; false when another line is shown, or
   * something else here was called.
   */
  playTo(moment: Moment, how: 'play' | 'closely' | 'slow'): Promise<boolean>;
  /** There at once. */
  jumpTo(moment: Moment): Promise<boolean>;
  /** True once the condition has come true from here on; false when something else is waited for, or nothing (null). */
  watch(condition: { readonly name: string; readonly args: CommandArgs } | null): Promise<boolean>;
}

interface Dependencies {
  readonly store: SliceStore<RunState>;
  readonly player: Pick<Player, 'move' | 'play' | 'endGuidance'>;
}

export function createRunControl({ store, player }: Dependencies): RunControl {
  const { getState, subscribe } = store;
  let leaveWay = () => {};
  let leaveWatch = () => {};
  let watches = 0;

  /** True once `isMet`; false when `isLost` comes first, or when it is given up. */
  function waitFor(
    isMet: (state: RunState) => boolean,
    isLost: (state: RunState) => boolean,
    giveUp: (leave: () => void) => void,
  ) {
    return new Promise<boolean>((resolve) => {
      const settle = (met: boolean) => {
        stop();
        resolve(met);
      };
      const look = (state: RunState) => {
        if (isLost(state)) settle(false);
        else if (isMet(state)) settle(true);
      };
      const stop = subscribe(look);
      giveUp(() => settle(false));
      look(getState());
    });
  }

  return {
    async hold(moment) {
      leaveWay();
      return (await player.move({ type: 'setHold', at: moment }))?.ok === true;
    },
    async playTo(moment, how) {
      leaveWay();
      if (isThere(getState(), moment)) return true;
      const { epoch } = getState();
      const way = { stop: moment, slow: how === 'slow', decides: how !== 'play' };
      player.play(way);
      const came = await waitFor(
        // What decides is looked at before anything is said of it.
        (state) => isThere(state, moment) && !state.playing,
        (state) => state.epoch !== epoch,
        (give) => (leaveWay = give),
      );
      player.endGuidance(way);
      return came;
    },
    async jumpTo(moment) {
      leaveWay();
      return (await player.move({ type: 'seek', to: { kind: 'moment', moment } }))?.ok === true;
    },
    async watch(condition) {
      leaveWatch();
      const mine = ++watches;
      const reply = await player.move({ type: 'watchCondition', condition });
      if (!reply?.ok || condition === null || mine !== watches) return false;
      return waitFor(
        ({ conditionMet }) => conditionMet,
        () => false,
        (give) => (leaveWatch = give),
      );
    },
  };
}

/** Or beyond it, as whoever steps on by hand. */
const isThere = ({ events, clock }: RunState, moment: Moment): boolean => hasReached(moment, events, clock);
