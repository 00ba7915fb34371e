import { useMemo } from 'react';
import { useShallow } from 'zustand/shallow';
import { foldedColumns, type VisibleColumns } from '../../geometry/logs/snapshots.ts';
import type { LogColumnLayout } from '../../geometry/logs/cells.ts';
import { type LogWindow, type State, useStore } from '../../store/index.ts';

/** What is seen of all logs. */
export interface VisibleLogs extends VisibleColumns {
  readonly window: LogWindow;
  /** By server id: up to which entry its log lies in a snapshot; 0 for none. */
  readonly snapshots: readonly number[];
  /** Of the type of commands and ranges, in pixels. */
  readonly size: number;
}

/** Whether a log begins behind a snapshot. */
export const selectHasSnapshot = ({ servers }: State): boolean =>
  servers.some((server) => server && server.snapshotIndex > 0);

const USUAL_SIZE = 13;
/** The range of a snapshot needs so much room, in sizes of its type. */
const READABLE = 6.8;

const selectSnapshots = ({ servers }: State): readonly number[] =>
  Array.from(servers, (server) => server?.snapshotIndex ?? 0);

/** `readable`: pixels that the range of a snapshot needs. */
export function useVisibleLogs(
  window: LogWindow,
  layout: LogColumnLayout,
  size = USUAL_SIZE,
  readable = READABLE * size,
): VisibleLogs {
  const snapshots = useStore(useShallow(selectSnapshots));
  return useMemo(
    () => ({ window, snapshots, size, ...foldedColumns(window, layout, snapshots, readable) }),
    [window, layout, snapshots, size, readable],
  );
}
