/** The door of the room: a world that steps, what the user can do to it, and what it tells. */
export * from '../sim/state/types.ts';
export type { Happening } from './describe/happening.ts';
export type { ClientResponse, ClientRequest, Envelope, MessageFate } from '../sim/state/envelope.ts';
export type { World } from '../sim/state/world.ts';
export { forkWorld, linkIndex, nodeOf } from '../sim/state/world.ts';
export type { DiskWrite, SimNode, ServerStatus, ServerTimer } from '../sim/state/node.ts';
export { createWorld, defaultRun, type WorldOptions } from '../sim/world-factory.ts';
export { advanceTo, nextEventTime, takeEvent } from '../sim/event-loop.ts';
export { executeCommand, commandRejection } from '../sim/command-handlers/execution.ts';
export { COMMANDS, findCommand, type CommandName, commandSentence, isFault } from '../sim/commands/index.ts';
export type { CommandDefinition, CommandParam, CommandSubject } from '../sim/commands/define.ts';
export { type NamedCommand, paramProblem, parseCommand, type ParseResult } from '../sim/commands/parse.ts';
export { messageName, shortMessageName } from '../sim/network/message-name.ts';
export { NO_MAJORITY_TEXT, commandRejectionText } from '../sim/commands/rejection-text.ts';
export { type QuorumDecision, quorumDecisionIn } from '../sim/analysis/quorum-decisions.ts';
export {
  DEFAULT_SETTINGS,
  type SettingDefinition,
  findSetting,
  SETTINGS,
  formatSetting,
  toRunSettings,
} from '../sim/settings/settings.ts';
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
} from '../sim/settings/options.ts';
export { messageInFlight, messagesInFlight, partitionSides } from '../sim/network/network.ts';
export { type ClientStatus, clientStatusOf } from '../sim/clients/knowledge.ts';
export type { SimOperation, OperationOutcome } from '../sim/state/operation.ts';
export { type ReadModeDefinition, type ReadModeId, READ_MODES } from '../sim/settings/read-modes.ts';
export { clientCommandText, type StateMachine, restoreStateMachine } from '../sim/state/state-machine.ts';
export {
  currentConfiguration,
  configurationText,
  entryText,
  newestLeader,
  serversText,
  type MemberStatus,
  memberStatusIn,
} from '../sim/analysis/configuration.ts';
export { toArray } from '../sim/util/append-only-list.ts';
export { stateHash } from '../sim/analysis/state-hash.ts';
export { describeEvent } from './describe/event-row.ts';
export { messageKind, messageTerm } from '../sim/network/message-kind.ts';
export { createHistory, type History, type HistoryOptions } from './record/history.ts';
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
} from './record/navigation.ts';
export { isBefore, MAX_RUN_TIME, type Moment } from './record/moment.ts';
export { eventById, eventsBackFrom, eventsFrom, worldAt, worldAtTime } from './record/replay.ts';
export { forkHistory } from './record/fork.ts';
export { catchUp } from './record/catch-up.ts';
export { truncateHistory } from './record/truncate.ts';
export { describeRecordedEvent } from './record/event-rows.ts';
export { countEvents, type EventPage, type EventQuery, listEvents } from './queries/event-list.ts';
export { endsMessage, type EventFilter } from './record/event-filter.ts';
export { findLastEvent, findNextEvent } from './queries/event-search.ts';
export { listRuleFirings, type RuleFiringsQuery, countRuleFirings } from './queries/rule-firings.ts';
export {
  type TimelineEvent,
  type TimelineMessage,
  queryTimeline,
  type TimelineData,
  type TimelinePartition,
  type TimelineConfiguration,
  type TimelineQuery,
  type TimelineTrack,
} from './queries/timeline.ts';
export type { TimelineCommit } from './record/commit-record.ts';
export type { TimelineMark, TrackPiece } from './record/timeline-record.ts';
export { parseMoment } from './record/parse-moment.ts';
export { parseRun } from '../sim/run-parser.ts';
export {
  checkName,
  checkOf,
  CHECKS,
  isEarlyCheck,
  mainViolation,
  namedViolationSentence,
  violationSentence,
} from '../sim/checks/index.ts';
export type { CheckDefinition } from '../sim/checks/define.ts';
export {
  type Commitment,
  commitmentAt,
  entryHeldAt,
  isCommitted,
  willBeOverwritten,
  isOnMajority,
} from '../sim/analysis/commitment.ts';
export * from './branches/index.ts';
export { MANUAL_STEP_TIME } from '../sim/util/time.ts';
export { type NextEventChoice, listChoices, type ChoiceSubject, randomChoice } from '../sim/choices/index.ts';
export type * from './explain/types.ts';
