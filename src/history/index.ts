/**
 * The entry point for recorded runs: advancing, seeking, listing events and branching. Explanations and the
 * linearizability check are loaded on demand, so import those from their own folders.
 */
export type { EventOutcome } from './describe/outcome.ts';
export { describeEvent } from './describe/event-row.ts';
export { createHistory, type History, type HistoryOptions } from './record/history.ts';
export {
  advance,
  endMoment,
  issueCommand,
  momentAfter,
  momentBefore,
  currentMoment,
  seek,
  seekTime,
  stepBack,
  stepEvent,
} from './record/navigation.ts';
export { isBefore, type Moment } from './record/moment.ts';
// `worldAt` and `worldAtTime` return the simulator's state at an earlier point.
export { eventById, eventsBackFrom, eventsFrom, worldAt, worldAtTime } from './record/replay.ts';
export { forkHistory } from './record/fork.ts';
// Advances to a moment, but stops early when its wall-clock time is used up.
export { advanceToMoment } from './record/advance-to-moment.ts';
export { truncateHistory } from './record/truncate.ts';
export { describeRecordedEvent } from './record/event-rows.ts';
export { type EventPage, type EventQuery, listEvents } from './queries/event-list.ts';
export type { EventFilter } from './record/event-filter.ts';
export { type RuleCount } from './queries/rule-firings.ts';
export {
  type TimelineEvent,
  type TimelineMessage,
  queryTimeline,
  type TimelineData,
  type TimelineConfiguration,
  type TimelineQuery,
} from './queries/timeline.ts';
export type { LeasePeriod } from './record/lease-record.ts';
export type { TimelineCommit } from './record/commit-record.ts';
export type { TimelineMark, TrackSegment } from './record/timeline-record.ts';
export { parseMoment } from './record/parse-moment.ts';
// To issue a command is to add it to a run, and the shown branch is the one on the screen.
export { issueOnBranch, MAX_BRANCHES } from './branches/issue-command.ts';
export { type Branches, branchById, createBranches, shownHistory } from './branches/branch.ts';
export { removeBranch, renameBranch, showBranch } from './branches/management.ts';
export { serializeBranches } from './branches/serialization.ts';
export { branchInfos } from './branches/branch-info.ts';
export { undo } from './branches/undo.ts';
export { nextToRedo, nextToUndo, type Undoable } from './branches/undoable.ts';
export * from './branches/types.ts';
export type * from './explain/types.ts';
export type { EventRow } from './describe/types.ts';
