/** Chooses the clients that get a row, so that the timeline and the space-time diagram show the same clients. */
import { useEffect, useMemo } from 'react';
import { chooseVisibleClients } from '../../geometry/timeline/client-bars.ts';
import type { OperationBar } from '../../../history/client-verdict.ts';
import { actions, type State, useStore } from '../../store/index.ts';
import { selectShowsVerdicts } from '../question/lesson-selectors.ts';

const NO_BARS: readonly OperationBar[] = [];

/**
 * Selects the operations that make the history non-linearizable. The list is empty while a lesson question is open.
 */
export const selectConflictingOperations = (state: State): readonly OperationBar[] =>
  state.verdict.kind === 'notLinearizable' && selectShowsVerdicts(state) ? state.verdict.conflict.operations : NO_BARS;

export const selectChosenClient = ({ selection }: State): number =>
  selection.kind === 'client' ? selection.client : 0;

const selectConflictEvent = (state: State): number => selectConflictingOperations(state).at(-1)?.event ?? -1;

export function useVisibleClients(rows: number): readonly number[] {
  const count = useStore((state) => state.verdict.clients);
  const selected = useStore(selectChosenClient);
  const conflicting = useStore(selectConflictingOperations);
  const conflict = useStore(selectConflictEvent);
  useEffect(() => {
    if (selected > 0) actions.pinClient(selected, selectConflictEvent(useStore.getState()));
  }, [selected]);
  const pinned = useStore((state) => state.pinnedClient);
  return useMemo(() => {
    const conflictingClients = conflicting.map(({ client }) => client).reverse();
    return conflict === -1 || conflict === pinned.conflictEvent
      ? chooseVisibleClients(count, rows, pinned.client, conflictingClients)
      : chooseVisibleClients(count, rows, 0, [...conflictingClients, pinned.client]);
  }, [count, rows, pinned, conflict, conflicting]);
}
