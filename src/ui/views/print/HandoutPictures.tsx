import type { Focus } from '../../../formats/focus.ts';
import { formatClock } from '../../../narration/index.ts';
import type { Scene } from '../../../workers/simulation/scene/types.ts';
import { Picture } from '../../components/picture/Picture.tsx';
import { selectHasMembershipChanged } from '../../components/quorum/configuration-names.ts';
import type { State } from '../../store/index.ts';
import { handoutText } from './text.ts';

/** The parts of the state that the pictures of a handout need. */
export type PrintedState = Pick<
  State,
  'logs' | 'servers' | 'currentTime' | 'network' | 'membership' | 'run' | 'serverCount'
>;

/** In SVG units. When this width is scaled to an A4 page, the smallest text is 11 pt. */
const WIDTH = 1020;
const CLUSTER_HEIGHT = 440;
/** The height that the log picture needs besides its rows, for the index numbers and the notes. */
const LOGS_MARGIN = 90;
const ROW_HEIGHTS = { tall: 68, compact: 33 };
const MAX_SERVERS_WITH_TALL_ROWS = 7;

export const PrintedCluster = ({ state }: { readonly state: PrintedState }) => (
  <Picture scene={sceneOf(state, { views: ['cluster'] })} width={WIDTH} height={CLUSTER_HEIGHT} hidesAnswerSpoilers />
);

/** Next to a question, the logs don't show which entries are committed, because that could reveal the answer. */
export function PrintedLogs({
  state,
  hidesAnswerSpoilers,
}: {
  readonly state: PrintedState;
  readonly hidesAnswerSpoilers: boolean;
}) {
  const { logs, serverCount, currentTime } = state;
  if (logs.longestLogLength === 0) return null;
  const entries = hidesAnswerSpoilers
    ? logs.entries.map((entry) => ({ ...entry, committed: false, isCommitStatusUnknown: true as const }))
    : logs.entries;
  const focus: Focus = { views: ['logs'], fields: selectHasMembershipChanged(state) ? ['configuration'] : [] };
  const scene = sceneOf({ ...state, logs: { ...logs, entries } }, focus);
  const height =
    LOGS_MARGIN + serverCount * (serverCount <= MAX_SERVERS_WITH_TALL_ROWS ? ROW_HEIGHTS.tall : ROW_HEIGHTS.compact);
  return (
    <figure>
      <figcaption>{handoutText.logs(formatClock(currentTime))}</figcaption>
      <Picture {...{ scene, height, hidesAnswerSpoilers }} width={WIDTH} />
    </figure>
  );
}

/**
 * Returns the data for a picture of the views in `focus`. It has the state but no recent events, because printing from
 * the browser's menu can't wait for the worker.
 */
function sceneOf({ currentTime, logs, network, membership, ...state }: PrintedState, focus: Focus): Scene {
  // `state.servers` is indexed by server id, which starts at 1.
  const servers = state.servers.slice(1);
  // `conflictingApplication` is a wrongly applied entry, and `snapshotStore` is the key-value data in a snapshot.
  const noChanges = { deletedEntries: [], consistencyChecks: [], failedCheckCount: 0, conflictingApplication: null };
  return {
    ...{ focus, now: currentTime, servers, earlierServers: servers, logs, network, membership },
    logDetails: servers.map(() => ({ ...noChanges, snapshotStore: [] })),
    activity: servers.map(() => ({ electionTimer: null, recentOutcomes: [] })),
    messages: [],
    hasOmittedMessages: false,
    tally: { decisions: [], change: null },
    reservedColorTerms: [],
    timeline: null,
    clientOperations: [],
    linearizability: null,
    violations: [],
    disabledRules: [],
  };
}
