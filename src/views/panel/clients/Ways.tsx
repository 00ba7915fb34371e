import { useId } from 'react';
import type { WayId } from '../../../sim/index.ts';
import { actions, catalog, useStore } from '../../../store/index.ts';
import { Quiet } from '../parts.tsx';
import styles from './clients.module.css';

const words = {
  title: 'How clients read',
  lease:
    'Lease switches on leases, loyal voters and CheckQuorum, and they stay on. Until a majority has answered a heartbeat, it falls back to ReadIndex.',
} as const;

/** The six ways side by side. Choosing changes nothing yet: arrow keys pass over Lease, which switches options on. */
export function Ways({ value, onChange }: { readonly value: WayId; readonly onChange: (way: WayId) => void }) {
  const group = useId();
  return (
    <fieldset className={styles.ways}>
      <legend>{words.title}</legend>
      {catalog.ways.map(({ id, label, words: gives, isSafe }) => (
        <label key={id}>
          <input type="radio" name={group} checked={id === value} onChange={() => onChange(id)} />
          <b>{label}</b> <span data-unsafe={!isSafe || undefined}>{gives}</span>
        </label>
      ))}
      <Quiet size="small">{words.lease}</Quiet>
    </fieldset>
  );
}

/** All clients read so from now on. The answer is the sentence of a refusal, else ''. */
export const readBy = async (way: WayId): Promise<string> =>
  useStore.getState().network.reads === way ? '' : actions.command('setReads', { way });
