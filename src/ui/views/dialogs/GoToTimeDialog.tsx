import { useState } from 'react';
import { Button, Dialog } from '../../kit/controls/index.ts';
import { formatClock } from '../../../narration/core/numbers.ts';
import type { Micros } from '../../../sim/state/types.ts';
import { actions, useStore } from '../../store/index.ts';
import { DialogField } from './DialogField.tsx';
import { dialogText } from './text.ts';
import styles from './dialogs.module.css';

const labels = dialogText.goTo;

/** To a time of what is known, or on to a later one. */
export function GoToTimeDialog({ onClose }: { readonly onClose: () => void }) {
  const end = useStore((state) => state.end.now);
  const clock = useStore((state) => state.clock);
  const [text, setText] = useState(() => formatClock(clock));
  const [problem, setProblem] = useState('');
  /** A time beyond what is known that was asked for; -1 = none. */
  const [beyond, setBeyond] = useState(-1);
  // By hand no time passes by itself.
  const offered = useStore((state) => state.manual) ? -1 : beyond;
  const go = () => {
    const at = parseTypedTime(text);
    if (Number.isNaN(at)) return setProblem(labels.noTime);
    // Three decimals are all that is shown of the end: what is typed may round it up.
    if (at > end + 1000) {
      setBeyond(at);
      return setProblem(labels.beyond(formatClock(end)));
    }
    onClose();
    actions.seek(Math.min(at, end));
  };
  return (
    <Dialog title={labels.title} closeLabel={dialogText.close} onClose={onClose}>
      <form
        onSubmit={(event) => {
          event.preventDefault();
          go();
        }}
      >
        <DialogField
          label={labels.time}
          note={labels.note(formatClock(end))}
          first
          value={text}
          problem={problem}
          onFocus={(event) => event.currentTarget.select()}
          onChange={(changed) => {
            setText(changed);
            setProblem('');
            setBeyond(-1);
          }}
        />
        <div className={styles.foot}>
          {offered >= 0 && (
            <Button
              onClick={() => {
                onClose();
                actions.runTo(offered);
              }}
            >
              {labels.runOn(formatClock(offered))}
            </Button>
          )}
          <Button look="primary" type="submit">
            {labels.go}
          </Button>
        </div>
      </form>
    </Dialog>
  );
}

/** Reads a time as people type it, in seconds unless it says ms: '1.288', '1,288 s', '1288 ms'; NaN for anything else. */
export function parseTypedTime(text: string): Micros {
  const [, figure, unit] = /^(\d+(?:[.,]\d+)?|[.,]\d+)\s*(s|ms)?$/i.exec(text.trim()) ?? [];
  if (figure === undefined) return Number.NaN;
  return Math.round(Number(figure.replace(',', '.')) * (unit?.toLowerCase() === 'ms' ? 1000 : 1_000_000));
}
