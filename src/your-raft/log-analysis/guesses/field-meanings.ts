/**
 * The guesses about what a line's fields mean. The checks first read the fields in the implementation's favor, and the
 * other reading takes them literally.
 */
import type { CheckResults } from '../checks/types.ts';
import { hasUndeclaredSnapshots, isCommitIndexRelativeToSnapshot } from '../checks/undeclared-snapshots.ts';
import { type Guess, guessAt, UNREAD } from '../guess.ts';
import { isEtcdOrHashicorpLog, type Observation, type ObservedRun } from '../observation.ts';
import type { ObservedRpc } from '../observed-rpc.ts';

/** Why a warning about state lines may be no violation, with the checks that each doubt concerns. */
const UNSAVED_CHANGE = {
  checks: ['termNeverDecreases', 'oneVotePerTerm', 'committedEntriesRemain'],
  text: 'A crash may have undone a change that was not on disk yet.',
  advice: 'Add "persisted":true to each line whose state is on disk.',
};
const RECORDED_LEADER = {
  checks: ['oneVotePerTerm', 'electionRestriction'],
  text: 'A votedFor may only record the known leader.',
  advice: 'To tell a vote from such a record, print event lines, which show each RequestVote.',
};

const NO_ENTRIES = { snapshotIndex: 0, snapshotTerm: null, length: 0, terms: [], commands: null };

/** Returns the values of the fields that some lines lack and that never have their default, as JSON libraries omit it. */
function findOmittedDefaults({
  format,
  observations,
}: ObservedRun): Pick<Observation, 'votedFor' | 'commitIndex' | 'log'> {
  if (format !== 'stateLines') return {};
  const isOmitted = (field: keyof Observation, isDefault: (line: Observation) => boolean): boolean =>
    !observations.some(isDefault) &&
    observations.some((line) => line[field] === undefined) &&
    observations.some((line) => line[field] !== undefined);
  const omitsVoteForZero =
    isOmitted('votedFor', ({ votedFor }) => votedFor === '0') &&
    observations.some(({ server, role }) => server === '0' && (role === 'candidate' || role === 'leader'));
  return {
    ...(omitsVoteForZero && { votedFor: '0' }),
    ...(isOmitted('commitIndex', ({ commitIndex }) => commitIndex === 0) && { commitIndex: 0 }),
    ...(isOmitted('log', ({ log }) => log?.length === 0) && { log: NO_ENTRIES }),
  };
}

/** Every line is on disk unless it says otherwise, votedFor is a vote, indexes are absolute, and defaults are omitted. */
export function readLiterally(run: ObservedRun): ObservedRun {
  const defaults = findOmittedDefaults(run);
  if (Object.keys(defaults).length === 0) return { ...run, isLiteral: true };
  const observations = run.observations.map((line) => ({
    ...line,
    votedFor: line.votedFor === undefined && line.term! > 0 ? defaults.votedFor : line.votedFor,
    commitIndex: line.commitIndex ?? defaults.commitIndex,
    log: line.log ?? (defaults.log && (line.snapshotWithoutLog ?? defaults.log)),
  }));
  return { ...run, observations, isLiteral: true };
}

/** `checks` are the run's results under the first reading. */
export function guessFieldMeanings(run: ObservedRun, checks: CheckResults): Guess[] {
  if (run.rpcs !== undefined) return [...guessSkippedEvent(run), ...guessRecordedFields(run, run.rpcs)];
  return run.format === 'recording' ? [] : guessPrintedFields(run, checks);
}

/** Event lines also prove that something did not happen, such as a save, but a skipped line may have shown it. */
function guessSkippedEvent(run: ObservedRun): Guess[] {
  const { observations, gap = Infinity } = run;
  if (gap >= observations.length) return [];
  const read = () => [{ ...run, trustedUntil: gap }];
  const text = 'A skipped line before this one may explain what follows.';
  return [guessAt(observations[gap]!, text, { guessedRuns: [run], read, missing: 'all of its events' })];
}

function guessPrintedFields(run: ObservedRun, { findings }: CheckResults): Guess[] {
  const { format, observations } = run;
  const guess = (text: string, missing: string, advice: string, isIncomplete = false): Guess[] => [
    guessAt(observations[0]!, text, {
      guessedRuns: [run],
      read: () => [run],
      onlyAdds: true,
      isIncomplete,
      missing,
      advice,
      locate: (evidence) => evidence.at(-1)!,
    }),
  ];
  if (
    format === 'stateLines' &&
    (hasUndeclaredSnapshots(observations) || isCommitIndexRelativeToSnapshot(observations))
  )
    return guess(
      'In this run, the indexes seem to count from a snapshot, so the checks that need them could not run.',
      'absolute indexes',
      'Print snapshotIndex and snapshotTerm, and count commitIndex from the start of the log.',
      /* isIncomplete */ true,
    );
  const omittedFields = Object.keys(findOmittedDefaults(run));
  if (omittedFields.length > 0)
    return guess(
      `Some lines have no "${omittedFields.join('" or "')}", which may mean that it is 0 or empty.`,
      'every field in every line',
      'Print every field in every line, even if it is 0 or empty.',
    );
  const doubts = [UNSAVED_CHANGE, RECORDED_LEADER].filter(({ checks }) =>
    findings.some(({ check, isProven }) => !isProven && checks.includes(check)),
  );
  if (doubts.length === 0) return [];
  if (format === 'stateLines') {
    const isAllSaved = observations.every(({ mayNotBePersisted }) => mayNotBePersisted === false);
    const open = isAllSaved && doubts.includes(RECORDED_LEADER) ? [RECORDED_LEADER] : doubts;
    const join = (part: 'text' | 'advice'): string => open.map((doubt) => doubt[part]).join(' ');
    return guess(join('text'), 'the saved terms and votes', join('advice'));
  }
  return guess(
    'A crash may have undone a term or a vote that was logged before it was on disk.',
    'the saved terms and votes',
    isEtcdOrHashicorpLog(run) ? 'Check whether the server lost its data directory, or was restored from a copy.' : '',
  );
}

/** The checks skip an RPC without one of these. */
const RPC_FIELDS = ['term', 'isAccepted', 'entries', 'logIndex', 'logTerm', 'replyTerm'] as const;

function guessRecordedFields({ observations, stateProblems = [] }: ObservedRun, rpcs: readonly ObservedRpc[]): Guess[] {
  const text = 'Part of the recorded state can’t be trusted, so the checks that need it could not run.';
  if (stateProblems.length > 0) return [guessAt(stateProblems[0]!, text, UNREAD)];
  for (const kind of ['RequestVote', 'AppendEntries'] as const) {
    const answered = rpcs.filter((rpc) => rpc.kind === kind && rpc.repliedAt !== null);
    const usualFields = RPC_FIELDS.filter((field) => answered.some((rpc) => rpc[field] !== undefined));
    const partial = answered.find((rpc) => usualFields.some((field) => rpc[field] === undefined));
    if (partial === undefined) continue;
    const doubt = `This ${kind} or its reply lacks a readable field that others have, so it was not checked in full. Print every field, even if it is 0, false or empty.`;
    return [guessAt(observations[partial.sentAt]!, doubt, UNREAD)];
  }
  return [];
}
