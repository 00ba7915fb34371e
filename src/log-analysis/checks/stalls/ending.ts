/** The situation at the end of a run, in which the tester has given up waiting. Times are in milliseconds. */
import type { ServerKey } from '../../observation.ts';
import type { ServerState } from '../../server-states.ts';
import type { RpcContext } from '../rpcs/rpc-context.ts';
import type { Evidence } from '../types.ts';
import type { StallId } from './definitions.ts';

/** Even on a lab's unreliable network, a working cluster makes some progress in this time. */
export const MIN_STALL_MS = 1000;

export interface Ending extends RpcContext {
  /** The position of the last crash, restart or change of the network. */
  readonly lastFault: number;
  readonly endTime: number;
  readonly running: readonly ServerKey[];
  /** The running servers that can reach each other and are a majority, or none. */
  readonly connected: readonly ServerKey[];
  readonly finalState: (server: ServerKey) => ServerState | undefined;
  /** Returns the time from a position, or from the last fault if that is later, to the end. */
  readonly timeSince: (position: number) => number;
}

export interface Stall {
  readonly id: StallId;
  readonly headline: string;
  readonly servers: readonly ServerKey[];
  readonly evidence: readonly Evidence[];
  /** A sentence. */
  readonly reason: string | null;
  readonly advice: string;
}

export type Explanation = Pick<Stall, 'reason' | 'advice' | 'evidence'>;

export function describeEnding(context: RpcContext): Ending {
  const { run, majority, states, timeAt } = context;
  const running = new Set(run.servers.map(({ key }) => key));
  let sides: readonly (readonly ServerKey[])[] = [];
  let lastFault = 0;
  run.observations.forEach(({ server, event }, position) => {
    if (event?.type === 'network') sides = event.sides;
    else if (event?.type === 'crash') running.delete(server);
    else if (event?.type === 'start') running.add(server);
    else return;
    lastFault = position;
  });
  const groups = (sides.length === 0 ? [[...running]] : sides).map((side) =>
    side.filter((server) => running.has(server)),
  );
  const endTime = timeAt(run.observations.length - 1);
  return {
    ...context,
    lastFault,
    endTime,
    running: [...running],
    connected: groups.find((group) => group.length >= majority) ?? [],
    finalState: (server) => states.before(server, run.observations.length),
    timeSince: (position) => endTime - timeAt(Math.max(position, lastFault)),
  };
}

export const secondsText = (milliseconds: number): string => `${(milliseconds / 1000).toFixed(1)} s`;
