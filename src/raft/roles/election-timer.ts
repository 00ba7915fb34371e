/** The election timer. It runs only on servers that may start an election (LN-1, MC-13). */
import { latestConfigurationIndex, configurationAt, configurationOf, isInitialVoter } from '../core/configuration.ts';
import { CLEAR_ELECTION_TIMER, SET_ELECTION_TIMER } from '../core/timers.ts';
import { emitEffect, type StepContext } from '../core/step-context.ts';
import type { Configuration, Options, Server } from '../core/types.ts';

/** EL-2: restarts the timer with a new random timeout. */
export function restartElectionTimer(context: StepContext, options: Options): void {
  if (canCampaign(context.server, options)) emitEffect(context, SET_ELECTION_TIMER);
}

/** Starts or stops a follower's timer after its configuration has changed. */
export function syncElectionTimer(context: StepContext, options: Options): void {
  if (context.server.volatile.role.name !== 'follower') return;
  emitEffect(context, canCampaign(context.server, options) ? SET_ELECTION_TIMER : CLEAR_ELECTION_TIMER);
}

export function canCampaign(server: Server, options: Options): boolean {
  if (isInitialVoter(server, options)) return true;
  const currentConfiguration = configurationOf(server, options);
  return options.rules.mayCampaign(
    server.id,
    currentConfiguration,
    configurationBefore(server, currentConfiguration, options),
  );
}

/**
 * MC-10: returns the previous configuration while the latest one is uncommitted, because a server that is being removed
 * or demoted may still be needed as leader. In a two-server cluster, it may be the only server with the new entry, so
 * the other server cannot win an election.
 */
function configurationBefore(
  { persistent, volatile }: Server,
  currentConfiguration: Configuration,
  options: Options,
): Configuration {
  const { log } = persistent;
  const index = latestConfigurationIndex(log);
  // With `membersAtApply`, a configuration takes effect only when it is applied, so the one in use is always committed.
  if (index <= volatile.commitIndex || options.membersAtApply === true) return currentConfiguration;
  return configurationAt(log, index - 1, options);
}
