import { useId } from 'react';
import type { ReadModeId } from '../../../../sim/index.ts';
import { actions, catalog, useStore } from '../../../store/index.ts';
import { PanelNote } from '../shared/parts.tsx';
import styles from './clients.module.css';

const labels = {
  title: 'Read mode',
  lease:
    'Choosing Lease read turns on leader leases, leader stickiness and CheckQuorum, and these options stay on afterward. The leader falls back to ReadIndex until a majority has acknowledged a heartbeat.',
} as const;

/** The six ways side by side. Choosing changes nothing yet: arrow keys pass over Lease, which switches options on. */
export function ReadModePicker({
  value,
  onChange,
}: {
  readonly value: ReadModeId;
  readonly onChange: (way: ReadModeId) => void;
}) {
  const group = useId();
  return (
    <fieldset className={styles.ways}>
      <legend>{labels.title}</legend>
      {catalog.readModes.map(({ id, label, description, isSafe }) => (
        <label key={id}>
          <input type="radio" name={group} checked={id === value} onChange={() => onChange(id)} />
          <b>{label}</b> <span data-unsafe={!isSafe || undefined}>{description}</span>
        </label>
      ))}
      <PanelNote size="small">{labels.lease}</PanelNote>
    </fieldset>
  );
}

/** All clients read so from now on. The answer is the sentence of a refusal, else ''. */
export const setReadMode = async (way: ReadModeId): Promise<string> =>
  useStore.getState().network.reads === way ? '' : actions.command('setReads', { way });
