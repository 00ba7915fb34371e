/**
 * What the page knows of the run, put together from frames. A frame leaves out what has not changed and cloning has
 * lost all identity, so what is equal to before is kept as the same object: components compare by identity.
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

/** What frames tell, under the names of the state. */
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

/** A long run is not sent again for each command. */
function mergeRun(before: Run | null, { run, commands }: Frame): Run | null {
  if (run !== null || commands === null || before === null) return run ?? before;
  return { ...before, commands: [...before.commands.slice(0, commands.keep), ...commands.added] };
}

function mergeServers(before: readonly ServerState[], changed: readonly ServerState[]): readonly ServerState[] {
  const news = changed.filter((server) => before[server.id]?.revision !== server.revision);
  if (news.length === 0) return before;
  const servers = before.slice();
  for (const server of news) servers[server.id] = server;
  return servers;
}

function mergeMessages(
  before: readonly MessageInFlight[],
  now: readonly MessageInFlight[],
): readonly MessageInFlight[] {
  const known = new Map(before.map((message) => [message.id, message]));
  const messages = now.map((message) => {
    const old = known.get(message.id);
    return old && sameFlight(old, message) ? old : message;
  });
  const same = messages.length === before.length && messages.every((message, i) => message === before[i]);
  return same ? before : messages;
}

/** All else about a message is fixed when it is sent. */
const sameFlight = (a: MessageInFlight, b: MessageInFlight) =>
  a.deliverAt === b.deliverAt && a.fate === b.fate && a.forRead === b.forRead;
