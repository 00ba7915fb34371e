import { useShallow } from 'zustand/shallow';
import { type State, useStore } from '../store/index.ts';

/** Fields of the store's state by name, `useFields('size', 'tool')`: the component draws again when one of them changes. */
export function useStoreFields<Name extends keyof State>(...names: readonly Name[]): Pick<State, Name> {
  return useStore(
    useShallow((state: State) => Object.fromEntries(names.map((name) => [name, state[name]])) as Pick<State, Name>),
  );
}
