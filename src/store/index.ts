/** The door of the store: one zustand store, the live values of the animation loop, the actions, the catalog for the views. */
import { assemble } from './assemble.ts';
import { browser } from './browser.ts';
import type { Parts } from './parts.ts';

export { whyNoAct } from './lessons/refusing.ts';
export type * from './lessons/state.ts';
export type { Syllabus } from './lessons/lessons.ts';
export type { Actions } from './parts.ts';
export type * from './run/state.ts';
export type * from './scenarios/state.ts';
export {
  hasLeft,
  isTold,
  ownActs,
  presentStep,
  sameAsToldUntil,
  type StoryStep,
  toldBranch,
} from './scenarios/story.ts';
export { whyNotAsked } from './scenarios/telling.ts';
export { isLocal, type OpensAt, type ShareLink } from './sharing/sharing.ts';
export { asksHere } from './sharing/story.ts';
export type { State } from './state.ts';
export type { SavedScenario } from './storage/scenarios.ts';
export { isStill } from './time/playing.ts';
export { HAND_PACES, type Interest, INTERESTS, type Live, type Pace, type Search, SPEEDS } from './time/state.ts';
export type * from './view/state.ts';
export {
  type Catalog,
  catalog,
  type CatalogCheck,
  type CatalogCommand,
  isEarlyCheck,
  mainViolation,
  isFault,
  LAST_SERVER,
  MOST_CLIENTS,
  presetOf,
  protectsLeader,
} from './catalog.ts';
export type { TextProblem } from '../scenarios/index.ts';
export type {
  ClientOperation,
  EventDetail,
  FiringsQuery,
  LogCell,
  LogWindow,
  MessageField,
  MessageState,
  NetworkState,
  Preview,
  ServerState,
} from '../worker/protocol.ts';
export type {
  BranchId,
  BranchInfo,
  Choice,
  Comparison,
  Difference,
  Dot,
  Explanation,
  Knowledge,
  Link,
  Moment,
  Question,
  RuleCount,
  Stroke,
  Timeline,
  TimelineCommit,
  TimelineMark,
  TimelineMembers,
} from '../sim/index.ts';

const assembled = assemble(browser);

/** For the parts of the store that are loaded with their page, never for views. */
export const parts: Parts = assembled;
/** Subscribe with a selector that returns the least. */
export const useStore = assembled.store;
/** Read by the animation loop only, never by a component while rendering. */
export const live = assembled.live;
export const actions = assembled.actions;
/** Once, by the app: reads what is stored and starts the worker with its run. */
export const start = assembled.start;
