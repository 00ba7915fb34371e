/** The door of the room: a world that steps, what the user can do to it, and what it tells. */
export * from './types.ts';
export type { Happening } from './happening.ts';
export type { ClientAnswer, ClientRequest, Envelope, Fate } from './envelope.ts';
export type { World } from './world.ts';
export { forkWorld, linkOf, nodeOf } from './world.ts';
export type { DiskWrite, Node, Status, Timer } from './node.ts';
export { createWorld, defaultRun, type WorldOptions } from './create.ts';
export { advanceTo, nextEventTime, takeEvent } from './take.ts';
export { act, refusalOf } from './commands/take-command.ts';
export { COMMANDS, commandNamed, type CommandName, commandSentence, isFault } from './commands/index.ts';
export type { CommandDefinition, Param, Subject } from './commands/define.ts';
export { type NamedCommand, paramProblem, parseCommand, type Parsed } from './commands/parse.ts';
export { messageName, shortMessageName } from './commands/message-name.ts';
export { NO_MAJORITY, refusalSentence } from './commands/refusal-words.ts';
export { type Decision, decisionIn } from './decisions.ts';
export { DEFAULT_DIALS, type Dial, dialOf, DIALS, dialText, runDials } from './dials.ts';
export {
  DEFAULT_OPTIONS,
  type Option,
  type OptionId,
  OPTIONS,
  type Preset,
  type PresetId,
  presetNamed,
  presetOf,
  protectsLeader,
  PRESETS,
  type Switches,
  switchesOf,
} from './options.ts';
export { messageInFlight, messagesInFlight, sidesOf } from './network.ts';
export { type ClientKnows, knowledgeOf } from './clients/knowledge.ts';
export type { Operation, Outcome } from './clients/operation.ts';
export { type Way, type WayId, WAYS } from './clients/ways.ts';
export { commandText, type Machine, machineFrom } from './machine.ts';
export {
  configurationNow,
  configurationText,
  entryText,
  newestLeader,
  serversText,
  type Standing,
  standingIn,
} from './members.ts';
export { toArray } from './tail.ts';
export { digest } from './digest.ts';
export { rowOf } from './describe/describe.ts';
export { messageKind, messageTerm } from './message-kind.ts';
export { createHistory, type History, type HistoryOptions } from './history/history.ts';
export {
  advance,
  type AdvanceOptions,
  type Advanced,
  atEnd,
  endOf,
  issue,
  momentAfter,
  momentBefore,
  momentOf,
  seek,
  seekTime,
  stepBack,
  stepEvent,
} from './history/moving.ts';
export { isBefore, LATEST, type Moment } from './history/moment.ts';
export { eventNumbered, eventsBack, eventsFrom, worldAt, worldAtTime } from './history/past.ts';
export { forkHistory } from './history/fork.ts';
export { catchUp } from './history/catch-up.ts';
export { truncate } from './history/truncate.ts';
export { describeEvent } from './history/rows.ts';
export { countOf, type EventPage, type EventQuery, events } from './history/events.ts';
export { endsMessage, type EventFilter } from './history/concerning.ts';
export { findLast, findNext } from './history/find.ts';
export { firings, type FiringsQuery, ruleCounts } from './history/firings.ts';
export {
  type Dot,
  type Stroke,
  timeline,
  type Timeline,
  type TimelineCut,
  type TimelineMembers,
  type TimelineQuery,
  type Track,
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
export type { Check } from './checks/define.ts';
export { type Commitment, commitmentAt, heldAt, isCommitted, isDoomed, onMajority } from './commitment.ts';
export * from './branches/index.ts';
export { CHOICE_TIME } from './choice-time.ts';
export { type Choice, choices, type ChosenThing, randomChoice } from './choices/index.ts';
export type * from './explain/types.ts';
