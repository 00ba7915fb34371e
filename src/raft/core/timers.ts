/** The timer effects, which are constants so that steps don't allocate them. */
import type { Effect } from './types.ts';

/**
 * Rule EL-2: the caller picks a new random duration each time this timer is set. The protocol code never specifies one.
 */
export const SET_ELECTION_TIMER: Effect = { type: 'setTimer', timer: 'election' };
export const CLEAR_ELECTION_TIMER: Effect = { type: 'clearTimer', timer: 'election' };

export const SET_HEARTBEAT_TIMER: Effect = { type: 'setTimer', timer: 'heartbeat' };
export const CLEAR_HEARTBEAT_TIMER: Effect = { type: 'clearTimer', timer: 'heartbeat' };

/** This timer lasts the minimum election timeout. It times leader stickiness, PreVote and catch-up rounds. */
export const SET_MIN_ELECTION_TIMER: Effect = { type: 'setTimer', timer: 'minElection' };
export const CLEAR_MIN_ELECTION_TIMER: Effect = { type: 'clearTimer', timer: 'minElection' };
