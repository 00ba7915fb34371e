import { useEffect, useRef } from 'react';
import { Button, recoverFocus } from '../../../kit/controls/index.ts';
import { actions } from '../../../store/index.ts';
import type { Barrier } from './barriers.ts';
import styles from './ContextActions.module.css';
import { stageText } from '../text.ts';

interface Props {
  readonly barriers: readonly Barrier[];
  /** Receives the error message if a command is rejected. */
  readonly showError: (sentence: string) => void;
}

/** A Heal button for each network fault. */
export const HealButtons = ({ barriers, showError }: Props) =>
  barriers.map((barrier) => (
    <HealButton key={`${barrier.kind} ${barrier.cuts.join(' ')}`} barrier={barrier} showError={showError} />
  ));

const NAMES: Readonly<Record<Barrier['kind'], (a: number, b: number) => string>> = {
  partition: () => stageText.healPartition,
  link: stageText.healLink,
  degraded: stageText.healDirection,
  client: stageText.healClient,
};

function HealButton({ barrier, showError }: { readonly barrier: Barrier; readonly showError: Props['showError'] }) {
  const { kind, isOnlyFault, cuts, box } = barrier;
  const wasPressed = useRef(false);
  // Healing removes this button, so move the focus somewhere useful.
  useEffect(() => () => void (wasPressed.current && recoverFocus()), []);
  return (
    <Button
      look="danger"
      data-control=""
      className={styles.heal}
      style={{ left: box.left, top: box.top, width: box.right - box.left, height: box.bottom - box.top }}
      aria-label={NAMES[kind](...cuts[0]!)}
      aria-keyshortcuts={isOnlyFault ? 'H' : undefined}
      onClick={() => {
        wasPressed.current = true;
        void heal(barrier).then(showError);
      }}
    >
      {stageText.heal}
    </Button>
  );
}

/** Heals only this fault. Resolves to the last error message, or to '' on success. */
async function heal({ kind, isOnlyFault, cuts }: Barrier): Promise<string> {
  if (isOnlyFault) return actions.command('healAll', {});
  // `cuts` lists the affected links. For a client, each pair is the client id and a server id.
  const [from, to] = cuts[0]!;
  // A degraded link is flaky or slow in one direction.
  if (kind === 'degraded') return actions.command('healOneWay', { from, to });
  // Cutting a client from no servers heals its links.
  if (kind === 'client') return actions.command('cutClient', { client: from, servers: [] });
  let error = '';
  for (const [a, b] of cuts) error = (await actions.command('healLink', { a, b })) || error;
  return error;
}
