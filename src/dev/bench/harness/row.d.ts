/**
 * One row of the results table. `figure` names the metric, `bound` is its target, and `met` says whether it was
 * reached.
 */
export interface BenchRow {
  figure: string;
  value: string;
  reference?: string;
  bound?: string;
  met?: boolean;
}
