/** The part of `swarm` that any thread can do: simulating one run, and describing it if it fails. */
import { type ClientRunOptions, simulateClientRun } from '../../../sim/random-runs/client-runs.ts';
import { simulateCombinedRun } from '../../../sim/random-runs/combined-runs.ts';
import { type RandomRunOptions, simulateFaultRun } from '../../../sim/random-runs/fault-runs.ts';
import { createRpcHandler } from '../../../workers/rpc/server.ts';
import type { RpcCall } from '../../../workers/rpc/types.ts';
import { describeFailure } from './failure-report.ts';
import { failureIn } from './failures.ts';

/** The settings that all runs of one command share. */
export interface SwarmPlan {
  readonly options: RandomRunOptions & ClientRunOptions;
  readonly hasClients: boolean;
  readonly pageUrl: string;
  readonly shrinks: boolean;
}

export interface RunRequest {
  readonly plan: SwarmPlan;
  readonly seed: number;
  readonly kind: 'basic' | 'combined';
}

export interface CheckedRun {
  readonly events: number;
  readonly failureReport: readonly string[] | null;
}

export interface SwarmApi {
  checkRun(request: RunRequest): CheckedRun;
}

export async function checkRun({ plan, seed, kind }: RunRequest): Promise<CheckedRun> {
  const simulate = kind === 'combined' ? simulateCombinedRun : plan.hasClients ? simulateClientRun : simulateFaultRun;
  const outcome = simulate(seed, plan.options);
  const failure = failureIn(outcome);
  const failureReport = failure && (await describeFailure(outcome, failure, plan.pageUrl, plan.shrinks));
  return { events: outcome.events, failureReport };
}

export const createSwarmService = (): RpcCall<SwarmApi> => createRpcHandler<SwarmApi>({ checkRun });
