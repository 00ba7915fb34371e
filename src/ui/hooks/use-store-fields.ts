import { useRef } from 'react';
import { type State, useStore } from '../store/index.ts';

/**
 * Selects fields of the store by name, as in `useStoreFields('servers', 'currentTime')`. The component renders again when
 * any of them changes.
 */
export function useStoreFields<Name extends keyof State>(...names: readonly Name[]): Pick<State, Name> {
  const selected = useRef<Pick<State, Name> | null>(null);
  return useStore((state) => {
    const previous = selected.current;
    if (previous !== null && names.every((name) => state[name] === previous[name])) return previous;
    selected.current = Object.fromEntries(names.map((name) => [name, state[name]])) as Pick<State, Name>;
    return selected.current;
  });
}
