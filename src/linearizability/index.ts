export { checkHistory } from './check.ts';
export type { Action, Anomaly, CheckOptions, Conflict, Operation, Points, Value, Verdict } from './types.ts';
export { writeHistory } from './write.ts';
