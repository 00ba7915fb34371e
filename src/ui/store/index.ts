/** The door of the store: one zustand store, the live values of the animation loop, the actions, the catalog for the views. */
import { createAppStore } from './app-store.ts';
import { browserEnvironment } from './browser-environment.ts';
import type { Parts } from './parts.ts';

export { whyNoCommand } from './lessons/restrictions.ts';
export type * from './lessons/state.ts';
export type { Syllabus } from './lessons/lessons.ts';
export type { Actions } from './parts.ts';
export type * from './run/state.ts';
export type * from './scenarios/state.ts';
export {
  hasLeftScenario,
  isStepOnBranch,
  countUserCommands,
  getCurrentStep,
  countEventsSharedWithScenario,
  type StoryStep,
  getScenarioBranch,
} from './run/story.ts';
export { whyQuestionIncomplete } from './scenarios/story-editor.ts';
export { isLocalUrl, type LinkStart, type ShareLink } from './sharing/sharing.ts';
export { hasShareableQuestion } from './links/shared-story.ts';
export type { State } from './state.ts';
export type { SavedScenario } from './storage/saved-scenarios.ts';
export { isManualClockIdle } from './playback/playback.ts';
export {
  MANUAL_SPEEDS,
  type KeyEventKind,
  KEY_EVENT_KINDS,
  type LiveState,
  type SpeedMode,
  type TimeSearch,
  SPEEDS,
} from './playback/state.ts';
export type * from './view/state.ts';
export {
  type Catalog,
  catalog,
  type CatalogSafetyCheck,
  type CatalogCommand,
  isEarlyCheck,
  mainViolation,
  isFault,
  MAX_SERVER_ID,
  MAX_CLIENTS,
  presetOf,
  protectsLeader,
} from './catalog.ts';
export type { TextProblem } from '../../formats/scenario/index.ts';
export type {
  ClientOperationState,
  EventDetail,
  FiringsQuery,
  LogCell,
  LogWindow,
  MessageField,
  MessageInFlight,
  NetworkState,
  ScenarioPreview,
  ServerState,
} from '../../workers/simulation/frame/types.ts';
export type {
  BranchId,
  BranchInfo,
  NextEventChoice,
  BranchComparison,
  BranchDifference,
  TimelineEvent,
  Explanation,
  ServerKnowledge,
  CausalLink,
  Moment,
  ExplanationQuery,
  RuleCount,
  TimelineMessage,
  TimelineData,
  TimelineCommit,
  TimelineMark,
  TimelineConfiguration,
} from '../../history/index.ts';

const assembled = createAppStore(browserEnvironment);

/** For the parts of the store that are loaded with their page, never for views. */
export const parts: Parts = assembled;
/** Subscribe with a selector that returns the least. */
export const useStore = assembled.store;
/** Read by the animation loop only, never by a component while rendering. */
export const live = assembled.live;
export const actions = assembled.actions;
/** Once, by the app: reads what is stored and starts the worker with its run. */
export const start = assembled.start;
