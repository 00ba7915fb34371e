import { useShallow } from 'zustand/shallow';
import { type State, useStore } from '../store/index.ts';

/**
 * Selects fields of the store by name, as in `useStoreFields('servers', 'clock')`. The component renders again when
 * any of them changes.
 */
export function useStoreFields<Name extends keyof State>(...names: readonly Name[]): Pick<State, Name> {
  return useStore(
    useShallow((state: State) => Object.fromEntries(names.map((name) => [name, state[name]])) as Pick<State, Name>),
  );
}
