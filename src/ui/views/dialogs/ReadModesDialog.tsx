import { useEffect } from 'react';
import { useWorkerQuery, NO_ARGUMENTS } from '../../hooks/use-worker-query.ts';
import { Button, Dialog } from '../../kit/controls/index.ts';
import { formatClock, formatCount, formatDuration } from '../../../narration/core/numbers.ts';
import type { OperationBar, ReadModeComparison, ReadModeOutcome } from '../../../history/client-verdict.ts';
import { actions, catalog } from '../../store/index.ts';
import { LINEARIZABILITY_STATUS, CheckMark } from '../side-panel/safety/CheckMark.tsx';
import { dialogText } from './text.ts';
import styles from './ReadModesDialog.module.css';

const labels = {
  title: 'Compare read modes',
  waiting: 'Replaying the run with each read mode…',
  tooLong: 'This run is too long to replay in all six read modes. Go to an earlier time and try again.',
  description: (until: number) =>
    `Each row replays this run up to ${formatClock(until)} s with the same actions, but with a different read mode.`,
  readMode: 'Read mode',
  read: ({ client, key, from }: OperationBar) => `C${client} reads ${key} at ${formatClock(from)} s`,
  reads: 'All reads',
  verdict: 'History',
  verdicts: { linearizable: 'linearizable', notLinearizable: 'not linearizable', undecided: 'undecided' },
  noResponse: 'no response',
  returns: ({ value, isStale }: OperationBar) => `returns ${value ?? 'no value'}${isStale ? ' (stale)' : ''}`,
  after: ({ from, to }: OperationBar) => `after ${formatDuration(to - from)}`,
  completed: ({ completedReadCount, readCount, staleReadCount }: ReadModeOutcome) =>
    `${formatCount(completedReadCount)} of ${formatCount(readCount)} completed${staleReadCount > 0 ? `, ${formatCount(staleReadCount)} stale` : ''}`,
  latency: (medianLatency: number) => `median latency ${formatDuration(medianLatency)}`,
  replay: 'Replay',
  replayWith: (readMode: string) => `Replay with read mode: ${readMode}`,
  currentRun: 'This run',
  note: 'An unsafe read mode often returns the correct value by luck. Choosing lease reads also turns on leader stickiness and CheckQuorum.',
} as const;

/** Replays the run with each way of serving reads, such as ReadIndex or leases, and shows what the clients read. */
export function ReadModesDialog({ onClose }: { readonly onClose: () => void }) {
  // Pause playback, because every change of the current time would trigger six more replays.
  useEffect(() => actions.pause(), []);
  const response = useWorkerQuery(actions.fetchReadModeComparison, NO_ARGUMENTS);
  const comparison = response?.comparison;
  return (
    <Dialog title={labels.title} closeLabel={dialogText.close} onClose={onClose} className={styles.dialog}>
      <p role="status">
        {response === undefined
          ? labels.waiting
          : comparison
            ? labels.description(comparison.replayEnd)
            : labels.tooLong}
      </p>
      {comparison && <Table comparison={comparison} onClose={onClose} />}
    </Dialog>
  );
}

function Table({
  comparison: { read, outcomes },
  onClose,
}: {
  readonly comparison: ReadModeComparison;
  readonly onClose: () => void;
}) {
  return (
    <>
      <table className={styles.table}>
        <thead>
          <tr>
            <th scope="col">{labels.readMode}</th>
            <th scope="col">{read ? labels.read(read) : labels.reads}</th>
            <th scope="col">{labels.verdict}</th>
            <td />
          </tr>
        </thead>
        <tbody>
          {outcomes.map((outcome) => {
            const { readMode, verdict, isShown: isCurrentMode } = outcome;
            const { label, description } = catalog.readModes.find(({ id }) => id === readMode)!;
            const replay = () => {
              onClose();
              actions.startWhatIfReplay(readMode);
            };
            return (
              <tr key={readMode}>
                <th scope="row">
                  {label} <small>{description}</small>
                </th>
                {read ? <OneRead read={outcome.read!} /> : <AllReads outcome={outcome} />}
                <td>
                  <span className={styles.verdict}>
                    <CheckMark holds={LINEARIZABILITY_STATUS[verdict].holds} /> <span>{labels.verdicts[verdict]}</span>
                  </span>
                </td>
                <td>
                  {isCurrentMode ? (
                    labels.currentRun
                  ) : (
                    <Button aria-label={labels.replayWith(label)} onClick={replay}>
                      {labels.replay}
                    </Button>
                  )}
                </td>
              </tr>
            );
          })}
        </tbody>
      </table>
      <p className={styles.note}>{labels.note}</p>
    </>
  );
}

const OneRead = ({ read }: { readonly read: OperationBar }) => (
  <td data-stale={read.isStale}>
    <b>{read.outcome === 'done' ? labels.returns(read) : labels.noResponse}</b>{' '}
    {read.outcome === 'done' && <small>{labels.after(read)}</small>}
  </td>
);

const AllReads = ({ outcome }: { readonly outcome: ReadModeOutcome }) => (
  <td data-stale={outcome.staleReadCount > 0 || undefined}>
    <b>{labels.completed(outcome)}</b>{' '}
    {outcome.medianLatency !== null && <small>{labels.latency(outcome.medianLatency)}</small>}
  </td>
);
