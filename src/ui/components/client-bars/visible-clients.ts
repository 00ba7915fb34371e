/** Which clients have a row, the same in the timeline and in the space-time diagram. */
import { useEffect, useMemo } from 'react';
import { create } from 'zustand';
import { chooseVisibleClients } from '../../geometry/timeline/client-bars.ts';
import type { OperationBar } from '../../../history/client-verdict.ts';
import { type State, useStore } from '../../store/index.ts';
import { selectShowsVerdicts } from '../question/lesson-selectors.ts';

const NO_BARS: readonly OperationBar[] = [];

/** The operations that no order explains, unless a lesson is asking. */
export const selectConflictingOperations = (state: State): readonly OperationBar[] =>
  state.verdict.kind === 'notLinearizable' && selectShowsVerdicts(state) ? state.verdict.conflict.operations : NO_BARS;

export const selectChosenClient = ({ selection }: State): number =>
  selection.kind === 'client' ? selection.client : 0;

/** The client that was selected last keeps its row while its events are looked at, until a conflict needs the room. */
const useChosen = create<{ readonly client: number; readonly conflict: number }>()(() => ({ client: 0, conflict: -1 }));
const selectConflictEvent = (state: State): number => selectConflictingOperations(state).at(-1)?.event ?? -1;

export function useVisibleClients(rows: number): readonly number[] {
  const count = useStore((state) => state.verdict.clients);
  const selected = useStore(selectChosenClient);
  const conflicting = useStore(selectConflictingOperations);
  const conflict = useStore(selectConflictEvent);
  useEffect(() => {
    if (selected > 0) useChosen.setState({ client: selected, conflict: selectConflictEvent(useStore.getState()) });
  }, [selected]);
  const chosen = useChosen();
  return useMemo(() => {
    const rivals = conflicting.map(({ client }) => client).reverse();
    return conflict === -1 || conflict === chosen.conflict
      ? chooseVisibleClients(count, rows, chosen.client, rivals)
      : chooseVisibleClients(count, rows, 0, [...rivals, chosen.client]);
  }, [count, rows, chosen, conflict, conflicting]);
}
