import { useMemo } from 'react';
import { useWindow } from '../../components/measuring/useScreen.ts';
import { type State, useStore, whyNoAct } from '../../store/index.ts';
import { barriersOf } from './barriers.ts';
import type { Flaw } from './flaws.ts';
import { Heals } from './Heals.tsx';
import { SelectionActs, type SelectionActsProps } from './SelectionActs.tsx';

/** In front of a class the picture stands alone, and a question is answered before, not by trying. */
const selectCanAct = (state: State): boolean => !state.presenting && whyNoAct(state) === '';
/** A smaller embedded picture has room for itself alone. */
const LEAST_EMBED = 500;

const isTouched = (): boolean => matchMedia('(pointer: coarse)').matches;
const HEAL = { width: 54, height: 30 };
const HEAL_TOUCHED = { width: 56, height: 46 };

/** What can be done where one looks: to the selection, and to what is cut. */
export function AtHand({
  flaws,
  ...props
}: Omit<SelectionActsProps, 'barriers'> & { readonly flaws: readonly Flaw[] }) {
  const { arrangement, world } = props;
  const canAct = useStore(selectCanAct);
  const embedded = useStore((state) => state.embedded);
  const touched = useWindow(isTouched, false);
  const { network } = world;
  const barriers = useMemo(
    () => barriersOf(network, arrangement, touched ? HEAL_TOUCHED : HEAL, flaws),
    [network, arrangement, touched, flaws],
  );
  if (!canAct || (embedded && arrangement.frame.right < LEAST_EMBED)) return null;
  return (
    <>
      <SelectionActs {...props} barriers={barriers} />
      <Heals barriers={barriers} say={props.say} />
    </>
  );
}
