import { useMemo } from 'react';
import { useWindowValue } from '../../../hooks/use-screen.ts';
import { type State, useStore, whyNoCommand } from '../../../store/index.ts';
import { barriersOf } from './barriers.ts';
import type { LinkFaultArrow } from '../network/link-fault-arrows.ts';
import { HealButtons } from './HealButtons.tsx';
import { SelectionActions, type SelectionActionsProps } from './SelectionActions.tsx';

/** In front of a class the picture stands alone, and a question is answered before, not by trying. */
const selectCanAct = (state: State): boolean => !state.presenting && whyNoCommand(state) === '';
/** A smaller embedded picture has room for itself alone. */
const LEAST_EMBED = 500;

const isTouched = (): boolean => matchMedia('(pointer: coarse)').matches;
const HEAL = { width: 54, height: 30 };
const HEAL_TOUCHED = { width: 56, height: 46 };

/** What can be done where one looks: to the selection, and to what is cut. */
export function ContextActions({
  flaws,
  ...props
}: Omit<SelectionActionsProps, 'barriers'> & { readonly flaws: readonly LinkFaultArrow[] }) {
  const { arrangement, world } = props;
  const canAct = useStore(selectCanAct);
  const embedded = useStore((state) => state.embedded);
  const touched = useWindowValue(isTouched, false);
  const { network } = world;
  const barriers = useMemo(
    () => barriersOf(network, arrangement, touched ? HEAL_TOUCHED : HEAL, flaws),
    [network, arrangement, touched, flaws],
  );
  if (!canAct || (embedded && arrangement.frame.right < LEAST_EMBED)) return null;
  return (
    <>
      <SelectionActions {...props} barriers={barriers} />
      <HealButtons barriers={barriers} say={props.say} />
    </>
  );
}
