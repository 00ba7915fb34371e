import { useMemo } from 'react';
import { useWindowValue } from '../../../hooks/use-screen.ts';
import { type State, useStore, whyCommandsBlocked } from '../../../store/index.ts';
import { groupFaults } from './barriers.ts';
import type { LinkFaultArrow } from '../network/link-fault-arrows.ts';
import { HealButtons } from './HealButtons.tsx';
import { SelectionActions, type SelectionActionsProps } from './SelectionActions.tsx';

/** Actions are hidden in a presentation, and while commands are blocked, such as during a lesson question. */
const selectCanAct = (state: State): boolean => !state.presenting && whyCommandsBlocked(state) === '';
/** An embed narrower than this many pixels has no room for action buttons. */
const MIN_EMBED_WIDTH = 500;

const hasTouchPointer = (): boolean => matchMedia('(pointer: coarse)').matches;
const HEAL_BUTTON = { width: 54, height: 30 };
const TOUCH_HEAL_BUTTON = { width: 56, height: 46 };

/** The buttons inside the cluster view: actions for the selection, and a Heal button for each network fault. */
export function ContextActions({
  linkFaults,
  ...props
}: Omit<SelectionActionsProps, 'faultGroups'> & { readonly linkFaults: readonly LinkFaultArrow[] }) {
  const { stageLayout, context } = props;
  const canAct = useStore(selectCanAct);
  const embedded = useStore((state) => state.embedded);
  const isTouch = useWindowValue(hasTouchPointer, false);
  const { network } = context;
  const faultGroups = useMemo(
    () => groupFaults(network, stageLayout, isTouch ? TOUCH_HEAL_BUTTON : HEAL_BUTTON, linkFaults),
    [network, stageLayout, isTouch, linkFaults],
  );
  if (!canAct || (embedded && stageLayout.frame.right < MIN_EMBED_WIDTH)) return null;
  return (
    <>
      <SelectionActions {...props} faultGroups={faultGroups} />
      <HealButtons faultGroups={faultGroups} showError={props.showError} />
    </>
  );
}
