export { checkHistory } from './check.ts';
// A register is one key of the store. An `Anomaly` is the reason why a history is not linearizable.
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
