import { type FormEvent, useState } from 'react';
import { Button, Dialog } from '../../kit/controls/index.ts';
import { operationSentence, operationTimesText } from '../../../narration/linearizability/operation-text.ts';
import {
  conflictCauseText,
  conflictCauseTitle,
  conflictTitle,
} from '../../../narration/linearizability/conflict-reasons.ts';
import { formatClock } from '../../../narration/core/numbers.ts';
import type {
  LinearizabilityConflict,
  LinearizabilityResult,
  CheckedTimeRange,
} from '../../../history/client-verdict.ts';
import { actions, useStore } from '../../store/index.ts';
import { dialogText } from './text.ts';
import { parseTimeRange, TimeRangeFields, type TimeRangeTexts } from './TimeRangeFields.tsx';
import styles from './dialogs.module.css';

const labels = {
  title: 'Check linearizability in a time range',
  intro:
    'A single incorrect response makes the entire history non-linearizable. To see whether other parts of the run are correct, check only the responses in a time range. Earlier writes are still taken into account, because they determine the starting values.',
  check: 'Check',
  inFuture: (now: number) => `Enter a time no later than the current time, ${formatClock(now)} s.`,
  failed: 'The linearizability check of this time range did not finish. Try again.',
  between: ({ from, to }: CheckedTimeRange) => `From ${formatClock(from)} to ${formatClock(to)} s:`,
  verdicts: { linearizable: 'linearizable.', notLinearizable: 'not linearizable.', undecided: 'undecided.' },
} as const;

const DEFAULT_DURATION_MICROS = 300_000;

/** Checks whether the responses within a time range are linearizable. */
export function IntervalCheckDialog({ onClose }: { readonly onClose: () => void }) {
  const [texts, setTexts] = useState<TimeRangeTexts>(() => {
    const { currentTime } = useStore.getState();
    return { from: formatClock(Math.max(0, currentTime - DEFAULT_DURATION_MICROS)), to: formatClock(currentTime) };
  });
  const [problems, setProblems] = useState<Partial<TimeRangeTexts>>({});
  const [lastCheck, setLastCheck] = useState<{
    readonly range: CheckedTimeRange;
    /** Null if the check did not finish. */
    readonly result: LinearizabilityResult | null;
  } | null>(null);
  const check = async (event: FormEvent) => {
    event.preventDefault();
    const { currentTime } = useStore.getState();
    const { range, problems: errors } = parseTimeRange(texts, currentTime, labels.inFuture(currentTime));
    setProblems(errors);
    setLastCheck(null);
    if (range !== null) setLastCheck({ range, result: await actions.fetchLinearizabilityResult(range) });
  };
  const result = lastCheck?.result;
  return (
    <Dialog title={labels.title} closeLabel={dialogText.close} onClose={onClose}>
      <p>{labels.intro}</p>
      <form onSubmit={(event) => void check(event)}>
        <TimeRangeFields texts={texts} problems={problems} onChange={setTexts} />
        <div className={styles.foot}>
          <Button variant="primary" type="submit">
            {labels.check}
          </Button>
        </div>
      </form>
      <p role="status" className={styles.label}>
        {lastCheck && (result ? `${labels.between(lastCheck.range)} ${labels.verdicts[result.kind]}` : labels.failed)}
      </p>
      {result?.kind === 'notLinearizable' && <Conflict conflict={result.conflict} />}
    </Dialog>
  );
}

function Conflict({ conflict }: { readonly conflict: LinearizabilityConflict }) {
  const { operations, cause } = conflict;
  return (
    <div className={styles.conflict}>
      <p>{conflictTitle(conflict)}:</p>
      <ol>
        {operations.map((operation) => (
          <li key={operation.id}>
            {operationSentence(operation)}, {operationTimesText(operation)}.
          </li>
        ))}
      </ol>
      {cause && (
        <p>
          {conflictCauseTitle(cause)}. {conflictCauseText(cause)}
        </p>
      )}
    </div>
  );
}
