/** The text that `log` prints. It stays short for any input, unless the user asks for everything. */
import type { AnalyzedRun, LogAnalysis } from '../../../log-analysis/analysis.ts';
import type { LogFormat } from '../../../log-analysis/observation.ts';
import { describeVerdict } from '../history.ts';
import { cite, type ReportContext } from './report-context.ts';
import { countOf, printRun } from './run-report.ts';

const FORMAT_NAMES: Readonly<Record<LogFormat, string>> = {
  stateLines: 'state lines',
  eventLines: 'state lines and events',
  etcd: 'etcd',
  etcdTrace: 'etcd trace',
  hashicorp: 'hashicorp/raft',
  recording: 'recording',
};

const MAX_DETAILED_RUNS = 3;
const MAX_SUMMARIZED_RUNS = 30;
const MAX_NOTES = 10;

const isViolated = ({ checks }: AnalyzedRun): boolean => checks.findings.some(({ isProven }) => isProven);

/** The number of runs and client histories that have a violation. */
export const countViolatedRuns = ({ runs, histories }: LogAnalysis): number =>
  runs.filter(isViolated).length + histories.filter(({ verdict }) => verdict.kind === 'notLinearizable').length;

export async function printReport(context: ReportContext): Promise<void> {
  const { analysis, print, showsAll } = context;
  const { runs, histories, files } = analysis;
  const detailedRuns = new Set(showsAll || runs.length <= MAX_DETAILED_RUNS ? runs : chooseDetailedRuns(runs));
  const otherRuns = [...runs.entries()].filter(([, run]) => !detailedRuns.has(run));
  if (otherRuns.length > 0) {
    const listedRuns =
      otherRuns.length <= MAX_SUMMARIZED_RUNS
        ? otherRuns
        : otherRuns.filter(([, run]) => isViolated(run)).slice(0, MAX_SUMMARIZED_RUNS);
    for (const [index, run] of listedRuns) print(`${headingOf(analysis, index)}: ${summarize(run)}`);
    print(`Use --all for the details of ${countOf(otherRuns.length, detailedRuns.size > 0 ? 'other run' : 'run')}.`);
    print('');
  }
  for (const [index, run] of runs.entries()) {
    if (!detailedRuns.has(run)) continue;
    print(headingOf(analysis, index));
    await printRun(context, run);
    print('');
  }
  for (const { file, history, verdict, initialValue } of histories) {
    const { name } = files[file]!;
    print(`Client history ${name}${initialValue === null ? '' : `, if keys start with the value "${initialValue}"`}`);
    for (const line of describeVerdict(name, history, verdict)) print(line);
    print('');
  }
  print(concludeReport(analysis));
}

/** The first runs with a violation, or else with a warning. Without any finding, the last run matters most. */
function chooseDetailedRuns(runs: readonly AnalyzedRun[]): AnalyzedRun[] {
  const violatedRuns = runs.filter(isViolated);
  const notableRuns = violatedRuns.length > 0 ? violatedRuns : runs.filter(({ checks }) => checks.findings.length > 0);
  return notableRuns.length > 0 ? notableRuns.slice(0, MAX_DETAILED_RUNS) : runs.slice(-1);
}

function headingOf(analysis: LogAnalysis, index: number): string {
  const { title, format, observations } = analysis.runs[index]!.run;
  const [first] = observations;
  const details = `${FORMAT_NAMES[format]}${first === undefined ? '' : `, from ${cite(analysis, first)}`}`;
  return `Run ${index + 1} of ${analysis.runs.length}${title === null ? '' : `, ${title}`} (${details})`;
}

function summarize({ checks, leaders }: AnalyzedRun): string {
  const [finding] = checks.findings;
  if (finding === undefined) return `${countOf(leaders.changes.length, 'leader')}, no violation found`;
  return `${finding.isProven ? 'VIOLATION' : 'Warning (not proven)'}: ${finding.headline}`;
}

function concludeReport(analysis: LogAnalysis): string {
  const total = analysis.runs.length + analysis.histories.length;
  const violatedCount = countViolatedRuns(analysis);
  if (violatedCount === 0 && analysis.histories.some(({ verdict }) => verdict.kind === 'undecided'))
    return 'No violation found, but an undecided history cannot be checked. “raftarium history --budget” searches longer.';
  if (violatedCount === 0) return `No violation found${total === 1 ? '' : ` in ${countOf(total, 'run')}`}.`;
  return `Found a violation${total === 1 ? '' : ` in ${violatedCount} of ${countOf(total, 'run')}`}.`;
}

export function describeNotes(analysis: LogAnalysis, showsAll: boolean): string[] {
  const lines = analysis.notes.slice(0, showsAll ? Infinity : MAX_NOTES).map((note) => {
    const repeats = note.count > 1 ? ` (and ${countOf(note.count - 1, 'more line')})` : '';
    return `${cite(analysis, note)}${repeats}: ${note.text}`;
  });
  const hiddenCount = analysis.notes.length - lines.length;
  return hiddenCount === 0 ? lines : [...lines, `Use --all for ${countOf(hiddenCount, 'more note')}.`];
}
