/** The summary of a run that `raftarium run` prints. */
import { type ServerNames, serverNameOf } from '#formats/server-names.ts';
import { pluralize } from '#sim/util/english.ts';
import { becameLeader, termAfter } from '#history/explain/lookup/events.ts';
import { eventsFrom, type History } from '#history/index.ts';
import {
  checkOf,
  configurationText,
  currentConfiguration,
  EventMark,
  OPTIONS,
  optionValuesOf,
  presetOf,
  type Run,
  stateHash,
  toArray,
  type Violation,
  violationSentence,
} from '#sim/index.ts';
import { listStepRows } from '#history/steps/rows.ts';
import { stepSentence } from '#narration/steps/step-sentence.ts';
import { highestCommittedIndex } from '#sim/state/commits.ts';
import { timeText } from '#sim/util/time.ts';

/** The summary lists this many leaders and only counts the rest. */
const MAX_LEADERS = 12;
const MAX_VIOLATIONS = 5;

export function summaryLines(history: History, names: ServerNames = []): string[] {
  const { run, events, now } = history.end;
  const { servers, disabledRules = [] } = run.options;
  return [
    `${pluralize(servers, 'server', 'servers')}, seed ${run.seed}, ${pluralize(run.commands.length, 'command', 'commands')}, ${pluralize(events, 'event', 'events')} in ${timeText(now)}`,
    ...optionLines(run),
    ...(disabledRules.length === 0 ? [] : [`Rules disabled at the start: ${disabledRules.join(', ')}`]),
    ...stepLines(history),
    `Leaders: ${leadersText(history)}`,
    `Committed entries: ${commitsText(history, names)}`,
    ...configurationLines(history),
    ...snapshotLines(history),
    ...violationLines(history),
  ];
}

/** Returns no lines unless the run has steps of Step by step. */
function stepLines(history: History): string[] {
  if (history.end.lastStepIndex < 0) return [];
  const lines = listStepRows(history).map((row, i) => {
    const outcome = row.isSkipped ? `Skipped. ${row.problem}` : stepSentence(row);
    return `  ${i + 1}. ${row.title}${outcome && `: ${outcome}`}`.trimEnd();
  });
  return ['Steps:', ...lines];
}

/** Returns no lines if the run uses the paper's defaults. */
function optionLines(run: Run): string[] {
  const optionValues = optionValuesOf(run);
  const preset = presetOf(optionValues);
  // Presets don't cover the client options, so list those separately.
  const optionsOutsidePreset = OPTIONS.filter(
    (option) => optionValues[option.id] && (preset === undefined || option.group === 'clients'),
  );
  const names = [
    ...(preset === undefined || preset.id === 'paper' ? [] : [preset.id]),
    ...optionsOutsidePreset.map(({ label }) => label),
  ];
  return names.length === 0 ? [] : [`Options enabled at the start: ${names.join(', ')}`];
}

/** Returns no lines if the membership never changed. */
function configurationLines({ end }: History): string[] {
  // `outgoing` is C_old during joint consensus, and otherwise empty.
  const { voters, learners, outgoing } = currentConfiguration(end);
  const allAreVoters = voters.length === end.nodes.length && learners.length + outgoing.length === 0;
  const hasGrown = end.nodes.length > end.run.options.servers;
  return allAreVoters && !hasGrown ? [] : [`Configuration: ${configurationText(currentConfiguration(end))}`];
}

function snapshotLines({ end }: History): string[] {
  // `log.base` is the last entry that the snapshot covers. Its index is 0 if there is no snapshot.
  const compactedNodes = end.nodes.filter(({ server }) => server.persistent.log.base.index > 0);
  const serverTexts = compactedNodes.map(
    ({ id, server }) => `S${id} through index ${server.persistent.log.base.index}`,
  );
  return compactedNodes.length === 0 ? [] : [`Snapshots: ${serverTexts.join(', ')}`];
}

/** Equal states have equal hashes, on every machine. */
export const stateHashText = ({ end }: History): string => stateHash(end).toString(16).padStart(8, '0');

export function violationText(history: History, { event, check, ...rest }: Violation): string {
  const [violatingEvent] = eventsFrom(history, event);
  const timeSuffix = violatingEvent === undefined ? '' : ` (${timeText(violatingEvent.at)})`;
  return `${checkOf(check).label} violation at event ${event + 1}${timeSuffix}: ${violationSentence({ event, check, ...rest })}`;
}

function leadersText(history: History): string {
  const leaders: string[] = [];
  for (const event of eventsFrom(history, 0)) {
    if ((event.marks & EventMark.roleChange) === 0 || !becameLeader(event)) continue;
    leaders.push(`S${event.server} in term ${termAfter(event)} (${timeText(event.at)})`);
  }
  if (leaders.length === 0) return 'none elected';
  const omittedCount = leaders.length - MAX_LEADERS;
  return [...leaders.slice(0, MAX_LEADERS), ...(omittedCount > 0 ? [`and ${omittedCount} more`] : [])].join(', ');
}

/** `withServerNames` would take the S1 in "S1=4" for a key. */
function commitsText({ end }: History, names: ServerNames): string {
  const lastCommittedIndex = highestCommittedIndex(end.ghostState!);
  // Entries in the starting logs may have been committed before the run began.
  const noCommitsText = end.run.initial?.some(({ log }) => log.length > 0) === true ? 'none during this run' : 'none';
  const committedText = lastCommittedIndex === 0 ? noCommitsText : `through index ${lastCommittedIndex}`;
  if (end.nodes.every(({ server }) => server.volatile.commitIndex === 0)) return committedText;
  const serverTexts = end.nodes.map(({ id, server }) => `${serverNameOf(names, id)}=${server.volatile.commitIndex}`);
  return `${committedText} (commitIndex: ${serverTexts.join(', ')})`;
}

function violationLines(history: History): string[] {
  const violations = toArray(history.end.violations);
  if (violations.length === 0) return ['Violations: none'];
  const detailLines = violations.slice(0, MAX_VIOLATIONS).map((violation) => `  ${violationText(history, violation)}`);
  return [`Violations: ${violations.length}`, ...detailLines];
}
