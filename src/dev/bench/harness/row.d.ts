/** One row of the results table. */
export interface BenchRow {
  metric: string;
  value: string;
  reference?: string;
  target?: string;
  isTargetMet?: boolean;
}
