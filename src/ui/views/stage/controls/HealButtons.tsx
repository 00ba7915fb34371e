import { useEffect, useRef } from 'react';
import { Button, recoverFocus } from '../../../kit/controls/index.ts';
import { actions } from '../../../store/index.ts';
import type { Barrier } from './barriers.ts';
import styles from './ContextActions.module.css';
import { stageText } from '../text.ts';

interface Props {
  readonly barriers: readonly Barrier[];
  /** Why it was refused. */
  readonly say: (sentence: string) => void;
}

/** On every barrier the button that takes it away. */
export const HealButtons = ({ barriers, say }: Props) =>
  barriers.map((barrier) => <Heal key={`${barrier.kind} ${barrier.cuts.join(' ')}`} barrier={barrier} say={say} />);

const NAMES: Readonly<Record<Barrier['kind'], (a: number, b: number) => string>> = {
  partition: () => stageText.healPartition,
  link: stageText.healLink,
  poor: stageText.healWay,
  client: stageText.healClient,
};

function Heal({ barrier, say }: { readonly barrier: Barrier; readonly say: Props['say'] }) {
  const { kind, only, cuts, box } = barrier;
  const pressed = useRef(false);
  // It goes with its barrier.
  useEffect(() => () => void (pressed.current && recoverFocus()), []);
  return (
    <Button
      look="danger"
      data-control=""
      className={styles.heal}
      style={{ left: box.left, top: box.top, width: box.right - box.left, height: box.bottom - box.top }}
      aria-label={NAMES[kind](...cuts[0]!)}
      aria-keyshortcuts={only ? 'H' : undefined}
      onClick={() => {
        pressed.current = true;
        void heal(barrier).then(say);
      }}
    >
      {stageText.heal}
    </Button>
  );
}

/** What is cut elsewhere stays cut. The last refusal is told. */
async function heal({ kind, only, cuts }: Barrier): Promise<string> {
  if (only) return actions.command('healAll', {});
  const [from, to] = cuts[0]!;
  if (kind === 'poor') return actions.command('healOneWay', { from, to });
  if (kind === 'client') return actions.command('cutClient', { client: from, servers: [] });
  let refusal = '';
  for (const [a, b] of cuts) refusal = (await actions.command('healLink', { a, b })) || refusal;
  return refusal;
}
