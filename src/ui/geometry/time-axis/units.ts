/** The simulator's units of time, for the views, which import no values from `sim`. */
export { MANUAL_STEP_TIME, MS, SECOND } from '../../../sim/util/time.ts';
