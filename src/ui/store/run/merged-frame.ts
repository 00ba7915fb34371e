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

export function mergeFrame(before: MergedFrame, frame: Frame): MergedFrame {
  const base = frame.keyframe ? emptyMergedFrame : before;
  return {
    epoch: frame.epoch,
    now: frame.now,
    nextAt: frame.nextAt,
    events: frame.events,
    manual: frame.manual,
    takenNow: frame.takenNow,
    end: sameMoment(before.end, frame.end) ? before.end : frame.end,
    hold: before.hold && frame.hold && sameMoment(before.hold, frame.hold) ? before.hold : frame.hold,
    conditionMet: frame.conditionMet,
    branch: frame.branch,
    branches: frame.branches ?? before.branches,
    run: mergeRun(before.run, frame),
    servers: mergeServers(base.servers, frame.servers),
    messages: mergeMessages(base.messages, frame.messages),
    messagesLeftOut: frame.messagesLeftOut,
    network: frame.network ?? base.network,
    members: frame.members ?? base.members,
    logs: frame.logs ?? base.logs,
    clients: frame.clients ?? base.clients,
    violations: frame.violations ?? base.violations,
    verdict: frame.verdict === null || deepEqual(frame.verdict, before.verdict) ? before.verdict : frame.verdict,
    unsafe: frame.unsafe ?? before.unsafe,
    undoLabel: undoText('Undo', frame.canUndo),
    redoLabel: undoText('Redo', frame.canRedo),
  };
}

const sameMoment = (a: Moment, b: Moment) => a.events === b.events && a.now === b.now;

/** A frame can carry only the changed commands, so that a long run isn't sent again after each command. */
function mergeRun(before: Run | null, { run, commands }: Frame): Run | null {
  if (run !== null || commands === null || before === null) return run ?? before;
  return { ...before, commands: [...before.commands.slice(0, commands.keep), ...commands.added] };
}

function mergeServers(before: readonly ServerState[], changed: readonly ServerState[]): readonly ServerState[] {
  const updated = changed.filter((server) => before[server.id]?.revision !== server.revision);
  if (updated.length === 0) return before;
  const servers = before.slice();
  for (const server of updated) servers[server.id] = server;
  return servers;
}

function mergeMessages(
  before: readonly MessageInFlight[],
  current: readonly MessageInFlight[],
): readonly MessageInFlight[] {
  const known = new Map(before.map((message) => [message.id, message]));
  const messages = current.map((message) => {
    const old = known.get(message.id);
    return old && sameFlight(old, message) ? old : message;
  });
  const same = messages.length === before.length && messages.every((message, i) => message === before[i]);
  return same ? before : messages;
}

/** The other fields of a message never change after it is sent. */
const sameFlight = (a: MessageInFlight, b: MessageInFlight) =>
  a.deliverAt === b.deliverAt && a.fate === b.fate && a.forRead === b.forRead;
