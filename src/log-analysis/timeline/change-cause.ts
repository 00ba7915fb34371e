/** Explains a leader change from the lines since the previous one. It names a cause only if a line shows it. */
import type { Term } from '../../raft/core/types.ts';
import type { ObservedEvent, ObservedRun, ServerKey } from '../observation.ts';
import type { LeaderChangeCause } from './types.ts';

export interface Leadership {
  readonly server: ServerKey;
  readonly term: Term | null;
  /** The first observation that shows it. */
  readonly observation: number;
}

/** Nomad and Consul log a transfer only when it has succeeded, which is at most this many lines after the election. */
const LATE_TRANSFER_LINES = 12;

/** The lines that can explain a change, as positions in the run's observations. */
interface Clues {
  forcedStart?: number;
  transferSent?: number;
  transferReceived?: number;
  /** The first line that ends the previous leadership. */
  departure?: number;
  /** The latest timeout of the new leader, or else of any server that names the leader that it lost. */
  ownTimeout?: number;
  otherTimeout?: number;
  lostLeader?: ServerKey;
  /** The first term that the new leader's log shows. */
  firstTerm?: Term;
}

function endsLeadership(event: ObservedEvent, leader: ServerKey): boolean {
  if (event.type === 'configuration') return event.voters.length > 0 && !event.voters.includes(leader);
  return ['stop', 'crash', 'panic', 'quorumLost', 'start'].includes(event.type);
}

function collectClues({ observations }: ObservedRun, previous: Leadership | null, next: Leadership): Clues {
  const clues: Clues = {};
  for (let index = previous ? previous.observation + 1 : 0; index <= next.observation; index++) {
    const { server, term, event } = observations[index]!;
    const isWinner = server === next.server;
    if (isWinner && term !== undefined) clues.firstTerm ??= term;
    if (!event) continue;
    if (event.type === 'start' && event.isForced && isWinner) clues.forcedStart = index;
    else if (event.type === 'transferReceived' && isWinner) clues.transferReceived = index;
    else if (event.type === 'transferStarted' && (event.target ?? next.server) === next.server) {
      // A transfer that was logged late belongs to the previous change.
      if (!isWinner && (previous === null || server === previous.server)) clues.transferSent = index;
    } else if (event.type === 'timeout') {
      if (isWinner) clues.ownTimeout = index;
      else if (event.lastLeader !== undefined) clues.otherTimeout = index;
      if (event.lastLeader !== undefined && (isWinner || clues.ownTimeout === undefined))
        clues.lostLeader = event.lastLeader;
    } else if (server === previous?.server && endsLeadership(event, server)) clues.departure ??= index;
  }
  const end = Math.min(observations.length, next.observation + LATE_TRANSFER_LINES);
  for (let index = next.observation + 1; index < end && clues.ownTimeout === undefined; index++) {
    const { server, event } = observations[index]!;
    if (server !== next.server && event?.type === 'transferStarted' && (event.target ?? next.server) === next.server)
      clues.transferSent ??= index;
  }
  return clues;
}

/** A transfer explains only the election that it started. If that election failed, a timeout started the next one. */
function isTransferElection(
  { observations }: ObservedRun,
  line: number,
  { ownTimeout = -1 }: Clues,
  next: Leadership,
): boolean {
  const { term, event } = observations[line]!;
  if (event?.type === 'transferReceived' && term !== undefined && next.term !== null) return next.term <= term + 1;
  return ownTimeout < line && (term === undefined || next.term === null || next.term <= term + 1);
}

const DEPARTURES: Readonly<Partial<Record<ObservedEvent['type'], readonly [LeaderChangeCause['type'], string]>>> = {
  stop: ['shutdown', 'shut down'],
  crash: ['shutdown', 'crashed'],
  panic: ['shutdown', 'panicked'],
  configuration: ['removal', 'was removed from the configuration'],
  quorumLost: ['quorumLost', 'stepped down because it could not reach a majority'],
  start: ['restart', 'restarted'],
};

/** Reads only the lines between the two leaderships and a few more, so explaining all changes takes linear time. */
export function explainLeaderChange(
  run: ObservedRun,
  previous: Leadership | null,
  next: Leadership,
  label: (server: ServerKey) => string,
): LeaderChangeCause {
  const { observations } = run;
  const clues = collectClues(run, previous, next);
  function cause(type: LeaderChangeCause['type'], text: string, ...lines: (number | undefined)[]): LeaderChangeCause {
    const sorted = lines.filter((line) => line !== undefined).sort((a, b) => a - b);
    return {
      type,
      text,
      lines: sorted.map((observation) => ({
        observation,
        file: observations[observation]!.file,
        line: observations[observation]!.line,
      })),
    };
  }
  const winner = label(next.server);
  if (clues.forcedStart !== undefined)
    return cause('forcedRestart', `An operator restarted ${winner} with a forced configuration.`, clues.forcedStart);

  const transfer = clues.transferReceived ?? clues.transferSent;
  if (transfer !== undefined && isTransferElection(run, transfer, clues, next)) {
    const { server, event } = observations[clues.transferSent ?? transfer]!;
    const from = event?.type === 'transferReceived' ? (event.from ?? previous?.server) : server;
    const text = `${from === undefined ? 'The leader' : label(from)} transferred leadership to ${winner}.`;
    return cause('transfer', text, clues.transferSent, clues.transferReceived);
  }

  const timeout = clues.ownTimeout ?? clues.otherTimeout;
  // Leaders in between can be missing from the log, and then the known leader's departure explains nothing.
  const isPredecessor = previous !== null && (clues.lostLeader ?? previous.server) === previous.server;
  if (isPredecessor && clues.departure !== undefined) {
    const [type, text] = DEPARTURES[observations[clues.departure]!.event!.type]!;
    return cause(type, `${label(previous.server)} ${text}.`, clues.departure, timeout);
  }
  // etcd and hashicorp/raft use term 1 for the initial configuration.
  const firstElectionTerm = run.format === 'stateLines' || run.format === 'recording' ? 1 : 2;
  const isFromStart = Math.min(next.term ?? Infinity, clues.firstTerm ?? Infinity) <= firstElectionTerm;
  if (previous === null && clues.lostLeader === undefined && isFromStart)
    return cause('firstElection', 'First election.');
  if (timeout !== undefined) {
    const { server, event } = observations[timeout]!;
    const lostLeader =
      server === next.server ? clues.lostLeader : event?.type === 'timeout' ? event.lastLeader : undefined;
    const text =
      lostLeader === undefined
        ? `${label(server)} heard from no leader and timed out.`
        : `${label(server)} stopped hearing from ${label(lostLeader)} and timed out.`;
    return cause('timeout', text, timeout);
  }
  return cause('notLogged', 'The cause is not logged.');
}
