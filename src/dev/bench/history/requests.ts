/**
 * Helps benchmarks send requests to the simulation worker. The worker replies with a frame, which has the state that
 * the page would draw in the given viewport.
 */
import type { Frame, FrameViewport } from '../../../workers/simulation/frame/types.ts';
import type { SimulationReply } from '../../../workers/simulation/protocol.ts';

/**
 * The viewport of the page at 1440x900. It shows the end of the logs, all messages, and S1 in the inspector.
 */
export const BENCH_VIEWPORT: FrameViewport = {
  // 0 follows the end of the longest log.
  logEnd: 0,
  logColumns: 40,
  // 0 includes the messages of all servers.
  messageFilterServer: 0,
  inspectedServer: 1,
  maxMessages: 100,
};

/** Far more time than any request takes. */
export const UNLIMITED_BUDGET_MS = 1e9;

/** Throws if the request failed or the worker crashed. */
export function unwrapFrame(reply: SimulationReply<Frame> | null): Frame {
  if (!reply?.ok) throw new Error(reply === null ? 'The worker crashed.' : JSON.stringify(reply.error));
  return reply.value;
}
