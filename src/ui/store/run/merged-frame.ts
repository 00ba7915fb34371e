/**
 * Merges the worker's frames into the full state of the run. A frame omits what hasn't changed, and cloning loses
 * object identity, so unchanged values are reused here: components compare by identity.
 */
import type { Moment } from '../../../history/index.ts';
import { undoText } from '../../../narration/index.ts';
import type { Micros, Run } from '../../../sim/state/types.ts';
import type {
  Frame,
  LogWindow,
  MessageInFlight,
  NetworkState,
  ServerState,
} from '../../../workers/simulation/frame/types.ts';
import { deepEqual } from '../deep-equal.ts';
import { initialRunState, type RunState } from './state.ts';

/** The part of the state that comes from frames. */
export interface MergedFrame extends Omit<
  RunState,
  | 'phase'
  | 'jumps'
  | 'clock'
  | 'playing'
  | 'speed'
  | 'headline'
  | 'size'
  | 'network'
  | 'logs'
  | 'bookmarks'
  | 'scenario'
> {
  readonly now: Micros;
  readonly nextAt: Micros;
  readonly network: NetworkState | null;
  readonly logs: LogWindow | null;
  /** The label for undoing the last command; '' if there is none. */
  readonly undoLabel: string;
}

export const emptyMergedFrame: MergedFrame = {
  ...initialRunState,
  now: 0,
  nextAt: Infinity,
  network: null,
  logs: null,
  undoLabel: '',
};

export function mergeFrame(previous: MergedFrame, frame: Frame): MergedFrame {
  // A keyframe carries the whole state, as after a seek, so it is merged into an empty frame.
  const baseFrame = frame.keyframe ? emptyMergedFrame : previous;
  return {
    // The epoch changes whenever another run or branch is shown.
    epoch: frame.epoch,
    now: frame.now,
    nextAt: frame.nextAt,
    events: frame.events,
    manual: frame.manual,
    // The number of events that have happened at exactly `now`.
    eventsAtNow: frame.eventsAtNow,
    end: sameMoment(previous.end, frame.end) ? previous.end : frame.end,
    // The moment that a lesson keeps playback from passing.
    hold: previous.hold && frame.hold && sameMoment(previous.hold, frame.hold) ? previous.hold : frame.hold,
    conditionMet: frame.conditionMet,
    branch: frame.branch,
    branches: frame.branches ?? previous.branches,
    run: mergeRun(previous.run, frame),
    servers: mergeServers(baseFrame.servers, frame.servers),
    messages: mergeMessages(baseFrame.messages, frame.messages),
    messagesLeftOut: frame.messagesLeftOut,
    network: frame.network ?? baseFrame.network,
    members: frame.members ?? baseFrame.members,
    logs: frame.logs ?? baseFrame.logs,
    clients: frame.clients ?? baseFrame.clients,
    violations: frame.violations ?? baseFrame.violations,
    verdict: frame.verdict === null || deepEqual(frame.verdict, previous.verdict) ? previous.verdict : frame.verdict,
    // The Raft rules that are turned off.
    unsafe: frame.unsafe ?? previous.unsafe,
    undoLabel: undoText('Undo', frame.canUndo),
    redoLabel: undoText('Redo', frame.canRedo),
  };
}

const sameMoment = (a: Moment, b: Moment) => a.events === b.events && a.now === b.now;

/** A frame can carry only the changed commands, so that a long run isn't sent again after each command. */
function mergeRun(previous: Run | null, { run, commands }: Frame): Run | null {
  if (run !== null || commands === null || previous === null) return run ?? previous;
  return { ...previous, commands: [...previous.commands.slice(0, commands.keep), ...commands.added] };
}

function mergeServers(
  previous: readonly ServerState[],
  changedServers: readonly ServerState[],
): readonly ServerState[] {
  const updatedServers = changedServers.filter((server) => previous[server.id]?.revision !== server.revision);
  if (updatedServers.length === 0) return previous;
  const servers = previous.slice();
  for (const server of updatedServers) servers[server.id] = server;
  return servers;
}

function mergeMessages(
  previous: readonly MessageInFlight[],
  currentMessages: readonly MessageInFlight[],
): readonly MessageInFlight[] {
  const previousById = new Map(previous.map((message) => [message.id, message]));
  const messages = currentMessages.map((message) => {
    const previousMessage = previousById.get(message.id);
    return previousMessage && sameFlight(previousMessage, message) ? previousMessage : message;
  });
  const isUnchanged = messages.length === previous.length && messages.every((message, i) => message === previous[i]);
  return isUnchanged ? previous : messages;
}

/** The other fields of a message never change after it is sent. */
const sameFlight = (a: MessageInFlight, b: MessageInFlight) =>
  a.deliverAt === b.deliverAt && a.fate === b.fate && a.forRead === b.forRead;
