/**
 * The text that describes a failed test of the user's own Raft implementation. A step is one input to a server together
 * with its output, and the recording lists the steps and faults of the failed run.
 */
import { writeLessonLink } from '../../../formats/link/readable/writer.ts';
import { FIRST_EVENT_LINE, type RecordedEvent } from '../../../formats/lockstep/recording.ts';
import { ServerFailure } from '../../../formats/lockstep/server-failure.ts';
import type { TestFailure } from '../../../test-harness/index.ts';
import { type ProcessCluster, shortenLine } from './processes/process-cluster.ts';

const MAX_SHOWN_FAULTS = 30;

const indent = (line: string): string => `  ${line}`;

function eventsOf({ recording }: TestFailure): RecordedEvent[] {
  const lines = recording.trimEnd().split('\n');
  return lines.slice(FIRST_EVENT_LINE - 1).map((line) => JSON.parse(line) as RecordedEvent);
}

/** The input, output and standard error of a process that failed or is not deterministic. */
export function describeProcess(failure: TestFailure, cluster: ProcessCluster): readonly string[] {
  if (failure.header.failure.check !== 'determinism') return failure.error?.details ?? [];
  const lastEvent = eventsOf(failure).at(-1);
  return lastEvent?.type === 'step' ? cluster.describeStderr(lastEvent.server) : [];
}

/** The input of the failing step often shows the bug, such as a reply from an earlier term. */
function describeLastInput(failure: TestFailure): string[] {
  const lastEvidence = failure.header.failure.evidence.at(-1);
  const event = lastEvidence && eventsOf(failure)[lastEvidence.line - FIRST_EVENT_LINE];
  if (event?.type !== 'step') return [];
  return [`S${event.server}’s input was ${shortenLine(JSON.stringify(event.input))}`];
}

/** `fileName` is null if the recording was not saved. */
export function describeFailure(
  testFailure: TestFailure,
  processLines: readonly string[],
  fileName: string | null,
  pageUrl: string,
): string[] {
  const { header, error } = testFailure;
  const { suite, test, run, faults, failure } = header;
  const { headline, label, section, statement, evidence, advice, lesson } = failure;
  const checkLines = [
    `${label}${section === '' ? '' : ` (${section})`}: ${statement}`,
    ...evidence.map(({ line, text }) => indent(fileName === null ? text : `${fileName}:${line}: ${text}`)),
    ...describeLastInput(testFailure).map(indent),
    advice,
    ...(lesson === '' ? [] : [`Lesson: ${pageUrl}${writeLessonLink(lesson, /* step: */ '')}`]),
  ];
  const faultLines = faults.slice(0, MAX_SHOWN_FAULTS).map(indent);
  if (faults.length > MAX_SHOWN_FAULTS) faultLines.push(indent(`… and ${faults.length - MAX_SHOWN_FAULTS} more`));
  const setupText = `${run.options.servers} servers and seed ${run.seed}`;
  return [
    `FAILED ${suite}: ${test}`,
    '',
    error === null ? `${headline}.` : error.message,
    ...[...(error === null ? checkLines : []), ...processLines].map(indent),
    '',
    faults.length === 0
      ? `It fails with ${setupText}, without any faults.`
      : `It fails with ${setupText}, after these steps:`,
    ...faultLines,
    ...(fileName === null
      ? []
      : [
          '',
          `The run is saved in ${fileName}. To step through it, drop that file on ${pageUrl}#your-raft`,
          `To run it again, add --replay ${fileName}. Add --verbose to see every input, output and debugging line.`,
        ]),
  ];
}

/** Gives the servers the inputs of a failed run again, to show each line of standard error next to its cause. */
export function* traceFailure(failure: TestFailure, cluster: ProcessCluster): Generator<string> {
  for (const event of eventsOf(failure)) {
    const time = `${(event.time / 1000).toFixed(3)} s`;
    if (event.type === 'crash') yield `${time}  S${event.server} crashes.`;
    if (event.type === 'network') yield `${time}  ${event.text}`;
    if (event.type !== 'step') continue;
    const prefix = `${time}  S${event.server}`;
    yield `${prefix} > ${JSON.stringify(event.input)}`;
    let outputText: string | null = null;
    try {
      const fields = Object.entries(cluster.exchange(event.server, event.input));
      outputText = JSON.stringify(Object.fromEntries(fields.filter(([, value]) => value.length !== 0)));
    } catch (error) {
      if (!(error instanceof ServerFailure)) throw error;
    }
    for (const line of cluster.lastStderr.match(/[^\r\n]+/g) ?? []) yield `${prefix} ! ${line}`;
    if (outputText === null) return;
    yield `${prefix} < ${outputText}`;
  }
}
