export { checkHistory } from './check.ts';
export type { HistoryOperation, RegisterValue, LinearizabilityVerdict } from './types.ts';
export { serializeHistory } from './serialization.ts';
