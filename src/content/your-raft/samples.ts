/** The sample logs of the Your Raft page. A sample's files load when it is opened. */

export interface LogSample {
  /** Appears in links, as in `#your-raft/etcd`, so it must never change. */
  readonly id: string;
  readonly title: string;
  readonly description: string;
  /** The leaders in a sketch of the timeline, which has three rows and runs from 0 to 100. */
  readonly thumbnail: readonly {
    readonly row: number;
    readonly term: number;
    readonly from: number;
    readonly to: number;
  }[];
  /** Returns each file's text by its name. */
  readonly loadFiles: () => Promise<Readonly<Record<string, string>>>;
}

export const LOG_SAMPLES: readonly LogSample[] = [];
