/** What lies over the presentation for a moment, and the hands as they were counted, so that the last can be taken back. */
import { create } from 'zustand';
import { preferredViewOf } from '../../components/question/lesson-selectors.ts';
import { actions, type State, useStore } from '../../store/index.ts';
import { selectShowsQuestion } from './question-state.ts';

interface Overlay {
  readonly why: boolean;
  /** The logs as whoever speaks wants them; null: as `wantsLogs` says. */
  readonly logs: boolean | null;
  /** The hands are being typed as numbers. */
  readonly typing: boolean;
  /** Options in the order in which a hand was counted for them. */
  readonly counted: readonly number[];
}

export const useProjectorOverlay = create<Overlay>()(() => ({ why: false, logs: null, typing: false, counted: [] }));

export const showProjectorWhy = (why: boolean) => useProjectorOverlay.setState({ why });

/** The logs are seen as soon as there are entries; beside a question or the bars of clients only if a lesson is about them. */
const wantsLogs = (state: State): boolean =>
  state.logs.longest > 0 &&
  ((!selectShowsQuestion(state) && state.verdict.clients === 0) ||
    (state.lesson !== null && preferredViewOf(state.lesson) === 'logs'));

/** Whether the logs are seen; space-time leaves no room for them. */
export const selectProjectorShowsLogs =
  (chosen: boolean | null) =>
  (state: State): boolean =>
    state.dock === 'timeline' && (chosen ?? wantsLogs(state));

export function toggleProjectorLogs(): void {
  const logs = !selectProjectorShowsLogs(useProjectorOverlay.getState().logs)(useStore.getState());
  useProjectorOverlay.setState({ logs });
  if (logs) actions.setDock('timeline');
}

const handsOf = (option: number) => useStore.getState().lesson?.hands[option] ?? 0;

export function countHand(option: number): void {
  actions.setHands(option, handsOf(option) + 1);
  useProjectorOverlay.setState(({ counted }) => ({ counted: [...counted, option] }));
}

/** False where there is none to take back. */
export function undoLastHand(): boolean {
  const option = useProjectorOverlay.getState().counted.at(-1);
  if (option === undefined || handsOf(option) === 0) return false;
  actions.setHands(option, handsOf(option) - 1);
  useProjectorOverlay.setState(({ counted }) => ({ counted: counted.slice(0, -1) }));
  return true;
}

/** All hands of an option at once; they are taken back one by one, like those that were counted. */
export function setHandCount(option: number, count: number): void {
  actions.setHands(option, count);
  useProjectorOverlay.setState(({ counted }) => ({
    counted: [...counted.filter((other) => other !== option), ...Array<number>(count).fill(option)],
  }));
}

export const setTypingHands = (typing: boolean) => useProjectorOverlay.setState({ typing });

export const resetHandCounts = () => useProjectorOverlay.setState({ counted: [], typing: false });
