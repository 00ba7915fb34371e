import type { ObservedRun } from '../observation.ts';
import type { Finding } from './types.ts';

/**
 * For a recording that `raftarium test` saved, puts the failure that the simulator reported before the other findings.
 * The simulator knew more than the lines show, so that failure replaces the same finding from the log checks.
 */
export function withRecordedFailure({ failure, observations }: ObservedRun, findings: Finding[]): Finding[] {
  if (failure === undefined) return findings;
  const evidence = failure.evidence.map(({ line, text }) => {
    const position = Math.max(
      0,
      observations.findLastIndex((observation) => observation.line <= line),
    );
    return { file: observations[position]?.file ?? 0, line, observation: position, text, fields: [] };
  });
  const servers = [...new Set(evidence.flatMap(({ observation }) => observations[observation]?.server ?? []))];
  const lastLine = evidence.at(-1)?.line;
  const isRepeat = (finding: Finding): boolean =>
    finding.check === failure.check || (!finding.isProven && finding.evidence.at(-1)?.line === lastLine);
  const cause = findings.find(({ check }) => check === failure.check)?.cause ?? null;
  return [{ ...failure, isProven: true, servers, evidence, cause }, ...findings.filter((other) => !isRepeat(other))];
}
