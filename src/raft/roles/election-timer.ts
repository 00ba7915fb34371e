/** Who waits for a leader: only those that would stand for election (LN-1, MC-13). */
import { changeIndexOf, configurationAt, configurationOf, isInitialVoter } from '../core/configuration.ts';
import { CLEAR_ELECTION_TIMER, SET_ELECTION_TIMER } from '../core/timers.ts';
import { emit, type Turn } from '../core/turn.ts';
import type { Configuration, Options, Server } from '../core/types.ts';

/** EL-2: the silence after which this server looks for a new leader begins anew. */
export function restartElectionTimer(turn: Turn, options: Options): void {
  if (canCampaign(turn.server, options)) emit(turn, SET_ELECTION_TIMER);
}

/** The members are others than before, so a follower may need its timer now, or need it no more. */
export function syncElectionTimer(turn: Turn, options: Options): void {
  if (turn.server.volatile.role.name !== 'follower') return;
  emit(turn, canCampaign(turn.server, options) ? SET_ELECTION_TIMER : CLEAR_ELECTION_TIMER);
}

export function canCampaign(server: Server, options: Options): boolean {
  if (isInitialVoter(server, options)) return true;
  const now = configurationOf(server, options);
  return options.rules.mayCampaign(server.id, now, configurationBefore(server, now, options));
}

/**
 * MC-10: a change that is not committed may still be taken back. Its entry may also stand in the way of all others: of two
 * servers of which one is removed, or becomes a learner, only that one may have it, and then nobody else can win.
 */
function configurationBefore({ persistent, volatile }: Server, now: Configuration, options: Options): Configuration {
  const { log } = persistent;
  const index = changeIndexOf(log);
  // What counts only once it is applied is committed.
  if (index <= volatile.commitIndex || options.membersAtApply === true) return now;
  return configurationAt(log, index - 1, options);
}
