/**
 * Decides who leads at the end of a run, if its lines show it. A position is an index into the parsed log lines
 * (observations), a view is what they show about one server at their end, and `tenure` is the latest leader's time in
 * office.
 */
import type { Term } from '../../raft/core/types.ts';
import type { ServerKey } from '../observation.ts';
import { areWithin } from '../timeline/time-spans.ts';
import type { OrderedRun, Tenure } from '../timeline/types.ts';
import { MAX_GAP_WHILE_LEADERLESS_MS, type ServerView } from './server-views.ts';

export interface LastLeader {
  readonly server: ServerKey;
  readonly term: Term | null;
  /** The observation that shows it best. It is another server's if the leader's own log is missing. */
  readonly position: number;
  /** Whether the log shows its election. */
  readonly isElected: boolean;
}

/** `hasAllLogs` says whether every server of the run has unfiltered lines of its own. */
export function findLastLeader(
  run: OrderedRun,
  tenure: Tenure | undefined,
  views: ReadonlyMap<ServerKey, ServerView>,
  hasAllLogs: boolean,
): LastLeader | null {
  const isStillLeader = tenure !== undefined && tenure.end === null;
  const possibleLeader = isStillLeader ? confirmTenure(run, tenure, views) : findNamedLeader(run, tenure, views);
  if (possibleLeader === null) return null;
  const { leader, confirmedPosition } = possibleLeader;
  // A killed leader logs nothing, so a server that has lost its leader outweighs all earlier lines.
  const isContradicted = [...views.values()].some(({ server, leaderless, exitPosition }) => {
    if (leaderless === null || server === leader.server || leaderless.last < confirmedPosition) return false;
    // If every log is there, no other server can have become leader unseen.
    if (leaderless.mayBeOver && hasAllLogs) return false;
    return (
      exitPosition === null &&
      (leaderless.first > confirmedPosition ||
        !areWithin(run, confirmedPosition, leaderless.last, MAX_GAP_WHILE_LEADERLESS_MS))
    );
  });
  return isContradicted ? null : leader;
}

/** `confirmedPosition` is the last observation at which the server still led. */
type PossibleLeader = { readonly leader: LastLeader; readonly confirmedPosition: number } | null;

function confirmTenure(
  { observations }: OrderedRun,
  tenure: Tenure,
  views: ReadonlyMap<ServerKey, ServerView>,
): PossibleLeader {
  const { server, term, isInferred } = tenure;
  const first = observations[tenure.observation]!;
  // A leader that was paused and replaced also reports a late heartbeat.
  const trustsOwnLines = first.event?.type !== 'slow';
  const beginsInOwnLog = first.server === server && trustsOwnLines;
  let confirmedPosition = beginsInOwnLog || term !== null || !isInferred ? tenure.observation : -1;
  let position = tenure.observation;
  for (let index = tenure.observation + 1; index < observations.length; index++) {
    const { server: writer, event } = observations[index]!;
    const isNamed = (event?.type === 'leaderKnown' || event?.type === 'rejection') && event.leader === server;
    const voterKeepsLeader =
      event?.type === 'vote' &&
      event.decision === 'ignored' &&
      event.voterLog !== undefined &&
      views.get(writer)!.leaderless === null;
    if ((writer === server && trustsOwnLines) || isNamed || voterKeepsLeader) confirmedPosition = index;
    if (isNamed && !beginsInOwnLog && isInferred) position = index;
  }
  return confirmedPosition < 0
    ? null
    : { leader: { server, term, position, isElected: !isInferred }, confirmedPosition };
}

/** A voter of hashicorp/raft names its leader when it rejects a candidate. */
function findNamedLeader(
  { observations }: OrderedRun,
  endedTenure: Tenure | undefined,
  views: ReadonlyMap<ServerKey, ServerView>,
): PossibleLeader {
  for (let position = observations.length - 1; position >= (endedTenure?.end ?? 0); position--) {
    const { server: rejectingVoter, event } = observations[position]!;
    const server = event?.type === 'rejection' ? (event.leader ?? null) : null;
    if (server === null || server === endedTenure?.server) continue;
    if (views.get(server)?.leaderless) return null;
    const hasLostIt = (views.get(rejectingVoter)!.leaderless?.last ?? -1) > position;
    return hasLostIt
      ? null
      : { leader: { server, term: null, position, isElected: false }, confirmedPosition: position };
  }
  return null;
}
