export { checkHistory } from './check.ts';
export { type HistoryFile, readHistory } from './read.ts';
export type { Action, Anomaly, CheckOptions, Conflict, Operation, Points, Value, Verdict } from './types.ts';
export { writeHistory } from './write.ts';
