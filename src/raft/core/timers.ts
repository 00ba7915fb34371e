/** What a server asks for its timers, made once. */
import type { Effect } from './types.ts';

/** EL-2: setting a timer that runs draws its duration afresh; the core never names one. */
export const SET_ELECTION_TIMER: Effect = { type: 'setTimer', timer: 'election' };
export const CLEAR_ELECTION_TIMER: Effect = { type: 'clearTimer', timer: 'election' };
export const SET_HEARTBEAT_TIMER: Effect = { type: 'setTimer', timer: 'heartbeat' };
export const SET_SILENCE_TIMER: Effect = { type: 'setTimer', timer: 'silence' };
export const CLEAR_SILENCE_TIMER: Effect = { type: 'clearTimer', timer: 'silence' };
export const CLEAR_HEARTBEAT_TIMER: Effect = { type: 'clearTimer', timer: 'heartbeat' };
