/** The log that the Your Raft page shows, and the client of the worker that reads it. Nothing here is stored. */
import { create, type StoreApi, type UseBoundStore } from 'zustand';
import type { Finding } from '../../../log-analysis/checks/types.ts';
import type { LinePosition } from '../../../log-analysis/observation.ts';
import type { LogViewerApi, RunReport } from '../../../workers/log-viewer/protocol.ts';
import { connectWorkerOnDemand, type RpcClient } from '../../../workers/rpc/client.ts';
import type { WorkerLike } from '../../../workers/rpc/port.ts';

export interface YourRaftState {
  readonly fileNames: readonly string[];
  /** The run that the page shows. */
  readonly report: RunReport | null;
  /** One of the report's findings, or null while the page shows the leader changes. */
  readonly finding: Finding | null;
  /** A position in the run's display order. */
  readonly selectedObservation: number;
  /** The line at which the log file viewer opened, or null while it is closed. */
  readonly viewedLine: LinePosition | null;
}

export interface YourRaftStore {
  readonly useYourRaft: UseBoundStore<StoreApi<YourRaftState>>;
  readonly queryLog: RpcClient<LogViewerApi>['request'];
  readonly yourRaftActions: {
    selectObservation(observation: number): void;
    /** Opens the log file viewer at a line. Null closes it. */
    viewLine(position: LinePosition | null): void;
  };
}

const NO_LOG_STATE: YourRaftState = {
  fileNames: [],
  report: null,
  finding: null,
  selectedObservation: 0,
  viewedLine: null,
};

export function createYourRaftStore(startWorker: () => WorkerLike): YourRaftStore {
  const useYourRaft = create<YourRaftState>()(() => NO_LOG_STATE);
  const { setState } = useYourRaft;
  const client = connectWorkerOnDemand<LogViewerApi>(startWorker);
  return {
    useYourRaft,
    queryLog: client.request,
    yourRaftActions: {
      selectObservation: (selectedObservation) => setState({ selectedObservation }),
      viewLine: (viewedLine) => setState({ viewedLine }),
    },
  };
}
