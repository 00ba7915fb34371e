import { useMemo } from 'react';
import { useShallow } from 'zustand/shallow';
import { hasUnsafeCommitIndex } from '../../geometry/logs/cells.ts';
import { type LogWindow, type State, useStore } from '../../store/index.ts';

export type LogProgress = ReturnType<typeof useLogProgress>;

const selectProgress = (id: number) => (state: State) => {
  const { commitIndex = 0, lastApplied = 0, lastIndex = 0, status = 'up' } = state.servers[id] ?? {};
  return { commitIndex, lastApplied, lastIndex, status };
};

/** Up to where a server knows entries committed and has applied them; `danger`: some of them are not committed. */
export function useLogProgress(id: number, window: LogWindow) {
  const known = useStore(useShallow(selectProgress(id)));
  const { commitIndex } = known;
  const danger = useMemo(() => hasUnsafeCommitIndex(window, id, commitIndex), [window, id, commitIndex]);
  return { ...known, danger };
}
