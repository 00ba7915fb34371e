/** Units of simulated time, which is counted in whole microseconds: write `150 * MS` or `2 * SECOND`. */
export const MS = 1000;
export const SECOND = 1_000_000;
export const MINUTE = 60_000_000;
export const HOUR = 3_600_000_000;

/** The time that each event takes when the user chooses events by hand, so that they appear apart on the timeline. */
export const MANUAL_STEP_TIME = MS;

/** The maximum length of a run: one year. */
export const MAX_RUN_TIME = 365 * 24 * HOUR;

/** For example, "0.532 s". */
export const timeText = (time: number): string => `${(time / SECOND).toFixed(3)} s`;
