/**
 * Infers that a server resets its election timer when it rejects a request. The timer is not recorded, but the waits
 * in which nothing was rejected show how long the timeout can be.
 */
import type { ServerKey } from '../../observation.ts';
import type { ObservedRpc } from '../../observed-rpc.ts';
import type { RpcContext } from './rpc-context.ts';

/** From the last reason to reset the timer until the server becomes a candidate. */
interface Wait {
  readonly start: number;
  readonly end: number;
  readonly duration: number;
  /** The last RequestVote that the server rejected in between. */
  readonly rejected: ObservedRpc | null;
}

const MIN_PLAIN_WAITS = 15;
const MIN_LONG_WAITS = 3;
/** A ticker that sleeps for a whole timeout and then looks back can take twice as long without any reset. */
const MARGIN = 2.1;
/** The longest plain waits may include a pause of the whole machine, so this quantile stands for the timeout. */
const TIMEOUT_QUANTILE = 0.95;

function findWaits({ run, rpcs, states, timeAt }: RpcContext): Wait[] {
  const answered = new Map(rpcs.map((rpc) => [rpc.repliedAt, rpc]));
  const open = new Map<ServerKey, Pick<Wait, 'start' | 'rejected'>>();
  const waits: Wait[] = [];
  run.observations.forEach(({ server, role, term, event, rpc: cause }, position) => {
    const rpc = answered.get(position);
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
    else if (startsElection || isReset) open.set(server, { start: position, rejected: null });
    else if (rpc?.kind === 'RequestVote' && wait) open.set(server, { ...wait, rejected: rpc });
  });
  return waits;
}

export function checkElectionTimer(context: RpcContext): void {
  const { nameOf, cite, report, timeAt } = context;
  const waits = findWaits(context);
  const plain = waits.flatMap(({ rejected, duration }) => (rejected === null ? [duration] : [])).sort((a, b) => a - b);
  if (plain.length < MIN_PLAIN_WAITS) return;
  const timeout = plain[Math.floor(plain.length * TIMEOUT_QUANTILE)]!;
  const limit = timeout * MARGIN;
  // Such a wait is too long, but fits a timer that started at the rejection.
  const long = waits.filter(({ rejected, duration, end }) => {
    const sinceRejection = rejected === null ? 0 : timeAt(end) - timeAt(rejected.repliedAt!);
    return duration > limit && sinceRejection >= plain[0]! && sinceRejection <= limit;
  });
  if (long.length < MIN_LONG_WAITS + plain.filter((duration) => duration > limit).length) return;
  const { start, end, duration, rejected } = long.reduce((longest, wait) =>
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
      cite(start, 'has its last reason to reset the timer', []),
      cite(repliedAt!, `rejects RequestVote from ${nameOf(from)}`, []),
      cite(
        end,
        `times out after ${Math.round(duration)} ms, although timeouts otherwise take up to ${Math.round(timeout)} ms. This happens ${long.length} times`,
        ['term', 'role'],
      ),
    ],
  });
}
