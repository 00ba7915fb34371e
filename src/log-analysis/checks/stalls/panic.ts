/**
 * Explains a test that ended with a Go panic. An RPC's `receivedAt` and `repliedAt` are indexes into the run's parsed
 * log lines (observations).
 */
import { lastIndexOf } from '../../observed-log.ts';
import { requestNameOf } from '../../observed-rpc.ts';
import type { RpcContext } from '../rpcs/rpc-context.ts';
import type { Finding } from '../types.ts';

/** A handler that panics ends the process within this many milliseconds. */
const PANIC_TIME_MS = 50;

/** Shows the request that was being handled when the test panicked. The stack trace doesn't show that request. */
export function explainPanic({
  run,
  rpcs,
  states,
  timeAt,
  nameOf,
  cite,
  citeRequest,
}: RpcContext): Finding | undefined {
  if (run.test?.message[0]?.startsWith('panic: runtime error') !== true) return undefined;
  const endTime = timeAt(run.observations.length - 1);
  const recentUnansweredRpcs = rpcs.filter(
    ({ receivedAt, repliedAt }) =>
      receivedAt !== null && repliedAt === null && endTime - timeAt(receivedAt) < PANIC_TIME_MS,
  );
  const [rpc] = recentUnansweredRpcs.toSorted((a, b) => a.receivedAt! - b.receivedAt!);
  const state = rpc && states.before(rpc.to, rpc.receivedAt!);
  if (rpc === undefined || state?.log === undefined) return undefined;
  const { log, position } = state;
  const snapshotText = log.snapshotIndex > 0 ? `, and a snapshot through index ${log.snapshotIndex}` : '';
  return {
    check: 'panic',
    label: 'A panic',
    section: 'Figure 2',
    statement: 'A request can be outdated, or refer to any index.',
    isProven: false,
    headline: `The test possibly panicked while ${nameOf(rpc.to)} was handling ${requestNameOf(rpc)}`,
    servers: [rpc.to],
    evidence: [
      citeRequest(rpc),
      cite(position, `has a log that ends at index ${lastIndexOf(log)}${snapshotText}`, ['log']),
    ].sort((a, b) => a.observation - b.observation),
    cause: null,
    advice:
      'Look at the line in the test’s message. Before you use an index, check that it is neither past the end of the log nor in the snapshot.',
    lesson: 'figure-7',
  };
}
