import type { LogAnalysis } from '../../../log-analysis/analysis.ts';
import type { LinePosition } from '../../../log-analysis/observation.ts';

/** Formats a position as `file:line`, which editors turn into a link. Line 0 stands for the whole file. */
export const cite = ({ files }: LogAnalysis, { file, line }: LinePosition): string =>
  line === 0 ? files[file]!.name : `${files[file]!.name}:${line}`;
