/** Infers when a server resets its election timer. The timer is not recorded, but the waits before elections show it. */
import type { ServerKey } from '../../observation.ts';
import { type ObservedRpc, requestNameOf } from '../../observed-rpc.ts';
import type { RpcContext } from './rpc-context.ts';

/** From the last reason to reset the timer until the server becomes a candidate. */
interface Wait {
  readonly start: number;
  readonly end: number;
  readonly duration: number;
  /** The request that started the wait, or null if the server's own election did. */
  readonly request: ObservedRpc | null;
  /** The last RequestVote that the server rejected in between. */
  readonly rejected: ObservedRpc | null;
}

/** An estimate of the election timeout needs this many waits in which the server rejected no RequestVote. */
const MIN_UNDISTURBED_WAITS = 15;
const MIN_SUSPICIOUS_WAITS = 3;
const MIN_SHARE_OF_SHORT_WAITS = 1 / 3;
/** A timer can expire while a request is being handled, so a wait this short proves nothing. */
const TIMER_RACE_MS = 5;
/** No election timeout is as short as a heartbeat interval. */
const MAX_HEARTBEAT_INTERVAL_MS = 120;
/** An implementation that sleeps for a whole timeout, and only then checks its timer, can wait twice as long. */
const MAX_WAIT_IN_TIMEOUTS = 2.1;
/** The longest plain waits may include a pause of the whole machine, so this quantile stands for the timeout. */
const TIMEOUT_QUANTILE = 0.95;

function findWaits({ run, rpcs, states, timeAt }: RpcContext): Wait[] {
  const handled = new Map(rpcs.map((rpc) => [rpc.repliedAt, rpc]));
  const open = new Map<ServerKey, Pick<Wait, 'start' | 'request' | 'rejected'>>();
  const waits: Wait[] = [];
  run.observations.forEach(({ server, role, term, event, rpc: cause }, position) => {
    const rpc = handled.get(position);
    if (role === undefined && rpc === undefined && event?.type !== 'start') return;
    const before = states.before(server, position);
    const wait = open.get(server);
    const startsElection = role === 'candidate' && term !== before?.term;
    if (startsElection && wait) waits.push({ ...wait, end: position, duration: timeAt(position) - timeAt(wait.start) });
    const isReset =
      rpc?.kind === 'RequestVote'
        ? rpc.isAccepted !== false
        : rpc !== undefined && (rpc.term ?? Infinity) >= (before?.term ?? 0);
    // A leader has no running timer. Stepping down because of a reply is left out, because only requests are judged.
    const stepsDown = role === 'follower' && (before?.role === 'leader' || cause?.from === server);
    if (event?.type === 'start' || stepsDown) open.delete(server);
    else if (startsElection || isReset) open.set(server, { start: position, request: rpc ?? null, rejected: null });
    else if (rpc?.kind === 'RequestVote' && wait) open.set(server, { ...wait, rejected: rpc });
  });
  return waits;
}

export function checkElectionTimer(context: RpcContext): void {
  const waits = findWaits(context);
  checkMissingResets(context, waits);
  checkExtraResets(context, waits);
}

function checkMissingResets({ nameOf, cite, report }: RpcContext, waits: readonly Wait[]): void {
  const afterAppend = waits.filter(({ request }) => request?.kind === 'AppendEntries');
  const ownTimeouts = waits.flatMap(({ request, duration }) => (request?.kind === 'AppendEntries' ? [] : duration));
  const limit = ownTimeouts.reduce((shortest, duration) => Math.min(shortest, duration / 2), MAX_HEARTBEAT_INTERVAL_MS);
  const short = afterAppend.filter(({ duration }) => duration > TIMER_RACE_MS && duration < limit);
  if (short.length < MIN_SUSPICIOUS_WAITS || short.length < afterAppend.length * MIN_SHARE_OF_SHORT_WAITS) return;
  const { start, end, duration, request } = short[0]!;
  report({
    check: 'electionTimerResets',
    isProven: false,
    headline: `${nameOf(request!.to)} possibly doesn’t reset its election timer when it gets AppendEntries`,
    servers: [request!.to],
    term: request!.term ?? 0,
    evidence: [
      cite(start, `replies to AppendEntries from its leader, ${nameOf(request!.from)}`, []),
      cite(end, `times out only ${Math.round(duration)} ms later. The test has ${short.length} such timeouts`, [
        'term',
        'role',
      ]),
    ],
    advice: 'Reset the timer on every AppendEntries from the current leader, even if the logs don’t match.',
  });
}

/** The waits in which nothing was rejected show how long the timeout can be. */
function checkExtraResets({ nameOf, cite, report, timeAt }: RpcContext, waits: readonly Wait[]): void {
  const undisturbed = waits
    .flatMap(({ rejected, duration }) => (rejected === null ? [duration] : []))
    .sort((a, b) => a - b);
  if (undisturbed.length < MIN_UNDISTURBED_WAITS) return;
  const timeout = undisturbed[Math.floor(undisturbed.length * TIMEOUT_QUANTILE)]!;
  const limit = timeout * MAX_WAIT_IN_TIMEOUTS;
  // Such a wait is too long, but fits a timer that started at the rejection.
  const long = waits.filter(({ rejected, duration, end }) => {
    const sinceRejection = rejected === null ? 0 : timeAt(end) - timeAt(rejected.repliedAt!);
    return duration > limit && sinceRejection >= undisturbed[0]! && sinceRejection <= limit;
  });
  if (long.length < MIN_SUSPICIOUS_WAITS + undisturbed.filter((duration) => duration > limit).length) return;
  const { start, end, duration, request, rejected } = long.reduce((longest, wait) =>
    wait.duration > longest.duration ? wait : longest,
  );
  const { to, from, term = 0, repliedAt } = rejected!;
  report({
    check: 'electionTimerResets',
    isProven: false,
    headline: `${nameOf(to)} possibly resets its election timer when it rejects RequestVote`,
    servers: [to],
    term,
    evidence: [
      cite(
        start,
        `${request === null ? 'starts an election' : `replies to ${requestNameOf(request)}`}, and has no reason to reset its timer afterward`,
        [],
      ),
      cite(repliedAt!, `rejects RequestVote from ${nameOf(from)}`, []),
      cite(
        end,
        `times out after ${Math.round(duration)} ms, although timeouts otherwise take up to ${Math.round(timeout)} ms. The test has ${long.length} such waits`,
        ['term', 'role'],
      ),
    ],
  });
}
