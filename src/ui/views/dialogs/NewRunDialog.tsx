import { useState } from 'react';
import { markInitialFocus } from '../../kit/focus/initial-focus.ts';
import { Button, Dialog, ToggleGroup } from '../../kit/controls/index.ts';
import { actions, useStore } from '../../store/index.ts';
import { DialogField } from './DialogField.tsx';
import { dialogText } from './text.ts';
import styles from './dialogs.module.css';

const MAX_SEED = 0xffff_ffff;
const SIZES = ['1', '2', '3', '4', '5', '6', '7', '8', '9'].map((size) => ({ value: size, label: size }));

/** Another cluster from nothing: its size and the seed of its chances. */
export function NewRunDialog({ onClose }: { readonly onClose: () => void }) {
  const run = useStore((state) => state.run);
  const [servers, setServers] = useState(String(run?.options.servers ?? 5));
  const [seed, setSeed] = useState(String(run?.seed ?? 0));
  const [problem, setProblem] = useState('');

  const then = (act: () => void) => () => {
    onClose();
    act();
  };
  /** What is chosen here holds for logs that are set as well. */
  const thenWithSize = (act: () => void) =>
    then(() => {
      actions.setLogEditorSize(Number(servers));
      act();
    });
  const start = () => {
    if (!/^\d{1,10}$/.test(seed.trim()) || Number(seed) > MAX_SEED) return setProblem(dialogText.newRun.badSeed);
    thenWithSize(() => actions.newRun({ servers: Number(servers), seed: Number(seed) }))();
  };
  return (
    <Dialog title={dialogText.newRun.title} closeLabel={dialogText.close} onClose={onClose}>
      <form
        onSubmit={(event) => {
          event.preventDefault();
          start();
        }}
      >
        <div className={styles.field}>
          <span className={styles.label}>{dialogText.newRun.servers}</span>
          <ToggleGroup label={dialogText.newRun.servers} choices={SIZES} value={servers} onChange={setServers} />
          <p className={styles.note}>{dialogText.newRun.serversNote}</p>
        </div>
        <DialogField
          label={dialogText.newRun.seed}
          note={dialogText.newRun.seedNote}
          inputMode="numeric"
          value={seed}
          problem={problem}
          onChange={(text) => {
            setSeed(text);
            setProblem('');
          }}
        />
        <div className={styles.foot}>
          <Button onClick={thenWithSize(() => actions.setPage('logEditor'))}>{dialogText.newRun.setLogs}</Button>
          <Button onClick={then(actions.sameSeedAgain)}>{dialogText.newRun.sameSeed}</Button>
          <Button onClick={then(actions.newSeed)}>{dialogText.newRun.newSeed}</Button>
          <Button look="primary" ref={markInitialFocus} onClick={start}>
            {dialogText.newRun.start}
          </Button>
        </div>
      </form>
    </Dialog>
  );
}
