/** The door of the room: a world that steps, what the user can do to it, and what it tells. */
export * from './types.ts';
export type { Happening } from './happening.ts';
export type { ClientResponse, ClientRequest, Envelope, MessageFate } from './envelope.ts';
export type { World } from './world.ts';
export { forkWorld, linkIndex, nodeOf } from './world.ts';
export type { DiskWrite, SimNode, ServerStatus, ServerTimer } from './node.ts';
export { createWorld, defaultRun, type WorldOptions } from './create.ts';
export { advanceTo, nextEventTime, takeEvent } from './take.ts';
export { executeCommand, commandRejection } from './commands/take-command.ts';
export { COMMANDS, findCommand, type CommandName, commandSentence, isFault } from './commands/index.ts';
export type { CommandDefinition, CommandParam, CommandSubject } from './commands/define.ts';
export { type NamedCommand, paramProblem, parseCommand, type ParseResult } from './commands/parse.ts';
export { messageName, shortMessageName } from './commands/message-name.ts';
export { NO_MAJORITY_TEXT, commandRejectionText } from './commands/refusal-words.ts';
export { type QuorumDecision, quorumDecisionIn } from './decisions.ts';
export {
  DEFAULT_SETTINGS,
  type SettingDefinition,
  findSetting,
  SETTINGS,
  formatSetting,
  toRunSettings,
} from './dials.ts';
export {
  DEFAULT_OPTIONS,
  type OptionDefinition,
  type OptionId,
  OPTIONS,
  type OptionPreset,
  type PresetId,
  presetNamed,
  presetOf,
  protectsLeader,
  PRESETS,
  type OptionValues,
  optionValuesOf,
} from './options.ts';
export { messageInFlight, messagesInFlight, partitionSides } from './network.ts';
export { type ClientStatus, clientStatusOf } from './clients/knowledge.ts';
export type { SimOperation, OperationOutcome } from './clients/operation.ts';
export { type ReadModeDefinition, type ReadModeId, READ_MODES } from './clients/ways.ts';
export { clientCommandText, type StateMachine, restoreStateMachine } from './machine.ts';
export {
  currentConfiguration,
  configurationText,
  entryText,
  newestLeader,
  serversText,
  type MemberStatus,
  memberStatusIn,
} from './members.ts';
export { toArray } from './tail.ts';
export { stateHash } from './digest.ts';
export { describeEvent } from './describe/describe.ts';
export { messageKind, messageTerm } from './message-kind.ts';
export { createHistory, type History, type HistoryOptions } from './history/history.ts';
export {
  advance,
  type AdvanceOptions,
  type AdvanceResult,
  isAtEnd,
  endMoment,
  issueCommand,
  momentAfter,
  momentBefore,
  currentMoment,
  seek,
  seekTime,
  stepBack,
  stepEvent,
} from './history/moving.ts';
export { isBefore, MAX_RUN_TIME, type Moment } from './history/moment.ts';
export { eventById, eventsBackFrom, eventsFrom, worldAt, worldAtTime } from './history/past.ts';
export { forkHistory } from './history/fork.ts';
export { catchUp } from './history/catch-up.ts';
export { truncateHistory } from './history/truncate.ts';
export { describeRecordedEvent } from './history/rows.ts';
export { countEvents, type EventPage, type EventQuery, listEvents } from './history/events.ts';
export { endsMessage, type EventFilter } from './history/concerning.ts';
export { findLastEvent, findNextEvent } from './history/find.ts';
export { listRuleFirings, type RuleFiringsQuery, countRuleFirings } from './history/firings.ts';
export {
  type TimelineEvent,
  type TimelineMessage,
  queryTimeline,
  type TimelineData,
  type TimelinePartition,
  type TimelineConfiguration,
  type TimelineQuery,
  type TimelineTrack,
} from './history/timeline.ts';
export type { TimelineCommit } from './history/commits.ts';
export type { TimelineMark, TrackPiece } from './history/timeline-record.ts';
export { parseMoment } from './parse-moment.ts';
export { parseRun } from './parse-run.ts';
export {
  checkName,
  checkOf,
  CHECKS,
  isEarlyCheck,
  mainViolation,
  namedViolationSentence,
  violationSentence,
} from './checks/index.ts';
export type { CheckDefinition } from './checks/define.ts';
export {
  type Commitment,
  commitmentAt,
  entryHeldAt,
  isCommitted,
  willBeOverwritten,
  isOnMajority,
} from './commitment.ts';
export * from './branches/index.ts';
export { MANUAL_STEP_TIME } from './choice-time.ts';
export { type NextEventChoice, listChoices, type ChoiceSubject, randomChoice } from './choices/index.ts';
export type * from './explain/types.ts';
