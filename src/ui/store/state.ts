/** What the page is looking at. Views read it through selectors and change it through the actions only. */
import { initialLessonState, type LessonState } from './lessons/state.ts';
import { initialPresentationState, type PresentationState } from './presentation/state.ts';
import { initialRunState, type RunState } from './run/state.ts';
import { initialScenarioState, type ScenarioState } from './scenarios/state.ts';
import { initialPlaybackState, type PlaybackState } from './playback/state.ts';
import { initialViewState, type ViewState } from './view/state.ts';

export interface State extends RunState, PlaybackState, ViewState, ScenarioState, LessonState, PresentationState {}

/** At load, before anything that is stored is read. */
export const initialState: State = {
  ...initialRunState,
  ...initialPlaybackState,
  ...initialViewState,
  ...initialScenarioState,
  ...initialLessonState,
  ...initialPresentationState,
};
