import {
  actions,
  type StoryStep,
  hasLeftScenario,
  isStepOnBranch,
  getCurrentStep,
  countEventsSharedWithScenario,
  type State,
  getScenarioBranch,
  useStore,
} from '../store/index.ts';

const NONE: readonly StoryStep[] = [];

const isReplayed = (state: State) => state.events > countEventsSharedWithScenario(state);

export interface ScenarioStoryPosition {
  readonly steps: readonly StoryStep[];
  /** Position of the one that is told, -1 before the first. */
  readonly at: number;
  readonly step: StoryStep | null;
  /** On a branch of the reader's own, beyond where the story is told. */
  readonly left: boolean;
  /** The same acts under another rule: a note may tell what does not happen here. */
  readonly replayed: boolean;
}

/** What the scenario that is open tells step by step, and where the present stands in it. */
export function useScenarioStory(): ScenarioStoryPosition {
  const steps = useStore((state) => state.scenario?.story ?? NONE);
  const at = useStore(getCurrentStep);
  const left = useStore(hasLeftScenario);
  const replayed = useStore(isReplayed);
  return { steps, at, step: steps[at] ?? null, left, replayed };
}

/** To the moment of a step; from another future back to that of the scenario where it is not told. */
export function goToStoryStep(step: StoryStep): void {
  const state = useStore.getState();
  const { end } = state;
  const { events, now } = step.moment;
  const elsewhere = !isStepOnBranch(state, step);
  if (elsewhere) actions.showBranch(getScenarioBranch(state));
  if (elsewhere || events <= Math.min(end.events, countEventsSharedWithScenario(state)))
    actions.seekMoment(step.moment);
  // The same acts with another rule: at the same times, but under other numbers.
  else if (now <= end.now) actions.seek(now);
  else actions.runTo(now);
}

/** To the branch that the scenario tells, where the reader left it, so that playing on tells the rest. */
export function returnToStory({ moment }: StoryStep): void {
  actions.showBranch(getScenarioBranch(useStore.getState()));
  actions.seekMoment(moment);
}
