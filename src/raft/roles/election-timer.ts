/**
 * The election timer. It runs only on servers that may start an election, which excludes learners (LN-1) and new
 * servers that no leader has added yet (MC-13).
 */
import {
  configurationAt,
  configurationOf,
  isVoterIn,
  latestConfigurationIndex,
  takesEffectAtApply,
} from '../core/configuration.ts';
import { isVoterInUnchangedConfiguration } from '../core/replication-targets.ts';
import { activeRules } from '../core/rules.ts';
import { emitEffect, type StepContext } from '../core/step-context.ts';
import { CLEAR_ELECTION_TIMER, SET_ELECTION_TIMER } from '../core/timers.ts';
import type { Configuration, Options, Server, ServerId } from '../core/types.ts';

/** The decisions that can be overridden to show what goes wrong. An override may use the `_` parameter. */
export const ELECTION_TIMER_RULES = {
  /** Every timeout is a new random one (EL-2). The simulator draws it and calls this function. */
  electionTimeout: (randomTimeout: number, _minTimeout: number): number => randomTimeout,
  /** Only a voter in the current or the previous configuration may start an election (MC-10). */
  mayBecomeCandidate: (id: ServerId, current: Configuration, previous: Configuration): boolean =>
    isVoterIn(current, id) || isVoterIn(previous, id),
};

/** Restarts the timer with a new random timeout. */
export function resetElectionTimer(context: StepContext): void {
  if (canCampaign(context.server, context.options)) emitEffect(context, SET_ELECTION_TIMER);
}

/** Starts or stops a follower's timer after its configuration has changed. */
export function syncElectionTimer(context: StepContext): void {
  if (context.server.volatile.role.name !== 'follower') return;
  emitEffect(context, canCampaign(context.server, context.options) ? SET_ELECTION_TIMER : CLEAR_ELECTION_TIMER);
}

export function canCampaign(server: Server, options: Options): boolean {
  if (isVoterInUnchangedConfiguration(server, options)) return true;
  const current = configurationOf(server, options);
  const previous = configurationBeingReplaced(server, options) ?? current;
  return activeRules(ELECTION_TIMER_RULES, options).mayBecomeCandidate(server.id, current, previous);
}

/**
 * Returns the previous configuration while the latest one is uncommitted, because a server that is being removed
 * or demoted may still be needed as leader. In a two-server cluster, it may be the only server with the new entry, so
 * the other server cannot win an election.
 */
function configurationBeingReplaced({ persistent: { log }, volatile }: Server, options: Options): Configuration | null {
  const index = latestConfigurationIndex(log);
  // A configuration that takes effect only when it is applied is always committed.
  if (index <= volatile.commitIndex || takesEffectAtApply(options)) return null;
  return configurationAt(log, index - 1, options);
}
