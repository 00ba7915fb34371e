/** Counts a show of hands one hand at a time, and remembers the order so that the last hand can be undone. */
import type { LessonActions } from '../lessons/lesson-player.ts';
import type { LessonState } from '../lessons/state.ts';
import type { SliceStore } from '../slice.ts';
import type { PresentationState } from './state.ts';

export interface HandCountActions {
  countHand(option: number): void;
  /** Returns false if there is no hand to undo. */
  undoLastHand(): boolean;
  /** Sets an option's total. Its hands can then be undone one by one, like counted ones. */
  enterHandCount(option: number, count: number): void;
  setTypingHandCounts(typing: boolean): void;
  /** Call when the question changes. Forgets the order of the hands; the totals belong to the lesson. */
  resetHandCount(): void;
}

export function createHandCount(
  { getState, setState }: SliceStore<LessonState & PresentationState>,
  { setHandCount }: Pick<LessonActions, 'setHandCount'>,
): HandCountActions {
  const getTotal = (option: number): number => getState().lesson?.handCounts[option] ?? 0;

  return {
    countHand(option) {
      setHandCount(option, getTotal(option) + 1);
      setState({ countedHands: [...getState().countedHands, option] });
    },
    undoLastHand() {
      const { countedHands } = getState();
      const option = countedHands.at(-1);
      if (option === undefined || getTotal(option) === 0) return false;
      setHandCount(option, getTotal(option) - 1);
      setState({ countedHands: countedHands.slice(0, -1) });
      return true;
    },
    enterHandCount(option, count) {
      setHandCount(option, count);
      const handsForOtherOptions = getState().countedHands.filter((countedOption) => countedOption !== option);
      setState({ countedHands: [...handsForOtherOptions, ...Array<number>(count).fill(option)] });
    },
    setTypingHandCounts: (isTypingHandCounts) => setState({ isTypingHandCounts }),
    resetHandCount: () => setState({ countedHands: [], isTypingHandCounts: false }),
  };
}
