export { checkHistory } from './check.ts';
export type {
  RegisterAction,
  Anomaly,
  LinearizabilityOptions,
  HistoryConflict,
  HistoryOperation,
  LinearizationPoints,
  RegisterValue,
  LinearizabilityVerdict,
} from './types.ts';
export { serializeHistory } from './serialization.ts';
