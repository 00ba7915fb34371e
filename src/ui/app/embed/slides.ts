/** Decides whether an embedded scenario appears as slides, and switches from the player to the slides. */
import { actions, type State, useStore } from '../../store/index.ts';
import { isScenarioUnchanged } from '../../store/run/story.ts';
import type { EmbedAttributes } from './attributes.ts';

/** A shorter frame has no room for a picture between a slide's headline and its caption. */
const MIN_FRAME_HEIGHT = 340;

type ScenarioState = Pick<State, 'scenario' | 'run' | 'clock' | 'eventCount' | 'historyView' | 'singleView'>;

/**
 * A scenario with notes starts as slides, unless its embed asks for something that only the player can do: autoplay, a
 * time range, a view, or a start between two notes.
 */
export function startsAsSlides(attributes: EmbedAttributes, state: ScenarioState, frameHeight: number): boolean {
  const { autoplay, from, to, view } = attributes;
  const { scenario, clock, eventCount, historyView, singleView } = state;
  const story = scenario?.story ?? [];
  const asksForPlayer =
    autoplay || from !== null || to !== null || view !== null || historyView !== 'timeline' || singleView !== 'cluster';
  const isAtStep = clock === 0 || story.some(({ moment }) => moment.events === eventCount);
  return (
    story.length > 0 && !asksForPlayer && isAtStep && isScenarioUnchanged(state) && frameHeight >= MIN_FRAME_HEIGHT
  );
}

export const selectHasSlides = ({ detour, scenario }: State): boolean =>
  detour !== null || (scenario?.story.length ?? 0) > 0;

/** Returns to the slide that the reader left, or opens the scenario's slides at the current note. */
export function showSlides(): void {
  const state = useStore.getState();
  if (state.detour !== null) actions.endDetour();
  else if (selectHasSlides(state)) void actions.openScenarioAsLesson();
}
