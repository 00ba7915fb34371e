import { useState } from 'react';
import { MS, SECOND } from '../../geometry/time-axis/units.ts';
import { Button, Dialog } from '../../kit/controls/index.ts';
import { formatClock } from '../../../narration/core/numbers.ts';
import type { Micros } from '../../../sim/state/types.ts';
import { actions, useStore } from '../../store/index.ts';
import { DialogField } from './DialogField.tsx';
import { dialogText } from './text.ts';
import styles from './dialogs.module.css';

const labels = dialogText.goTo;

/** Seeks to a time that the user enters, or offers to run until that time if it has not been simulated yet. */
export function GoToTimeDialog({ onClose }: { readonly onClose: () => void }) {
  const endTime = useStore((state) => state.recordedEnd.now);
  const currentTime = useStore((state) => state.currentTime);
  const [text, setText] = useState(() => formatClock(currentTime));
  const [problem, setProblem] = useState('');
  const [timePastEnd, setTimePastEnd] = useState<Micros | null>(null);
  // With the manual clock, the user picks each event and time doesn't pass by itself, so don't offer "Run until".
  const runUntilTime = useStore((state) => state.isManualClock) ? null : timePastEnd;
  const go = () => {
    const requestedTime = parseTypedTime(text);
    if (Number.isNaN(requestedTime)) return setProblem(labels.invalidTime);
    // The end time is displayed in whole milliseconds, so accept a value that was rounded up.
    if (requestedTime > endTime + MS) {
      setTimePastEnd(requestedTime);
      return setProblem(labels.pastEndOfRun(formatClock(endTime)));
    }
    onClose();
    actions.seek(Math.min(requestedTime, endTime));
  };
  return (
    <Dialog title={labels.title} onClose={onClose}>
      <form
        onSubmit={(event) => {
          event.preventDefault();
          go();
        }}
      >
        <DialogField
          label={labels.time}
          hint={labels.note(formatClock(endTime))}
          hasInitialFocus
          value={text}
          error={problem}
          onFocus={(event) => event.currentTarget.select()}
          onChange={(newText) => {
            setText(newText);
            setProblem('');
            setTimePastEnd(null);
          }}
        />
        <div className={styles.foot}>
          {runUntilTime !== null && (
            <Button
              onClick={() => {
                onClose();
                actions.runToTime(runUntilTime);
              }}
            >
              {labels.runUntil(formatClock(runUntilTime))}
            </Button>
          )}
          <Button variant="primary" type="submit">
            {labels.go}
          </Button>
        </div>
      </form>
    </Dialog>
  );
}

/** Parses a time such as '1.288', '1,288 s' or '1288 ms'. The default unit is seconds. Invalid input gives NaN. */
export function parseTypedTime(text: string): Micros {
  const [, digits, unit] = /^(\d+(?:[.,]\d+)?|[.,]\d+)\s*(s|ms)?$/i.exec(text.trim()) ?? [];
  if (digits === undefined) return Number.NaN;
  return Math.round(Number(digits.replace(',', '.')) * (unit?.toLowerCase() === 'ms' ? MS : SECOND));
}
