import { memo, useMemo } from 'react';
import { useStoreFields } from '../../hooks/use-store-fields.ts';
import type { RoleName } from '../../../raft/core/types.ts';
import type { MessageInFlight, MessageRecord, Selection, ServerState, TimelineMessage } from '../../store/index.ts';
import type { StageLayout, LinkShape } from './layout/arrangement.ts';
import { Clients, PendingRequestLines } from './network/Clients.tsx';
import type { LinkFaultArrow } from './network/link-fault-arrows.ts';
import { EndedMessage, placeEndedMessage } from './network/EndedMessage.tsx';
import { LinkFaults } from './network/LinkFaults.tsx';
import { MessagesInFlight } from './network/MessagesInFlight.tsx';
import { GroupAreas, GroupOutlines, groupOutlinesOf } from './membership/group-outlines.tsx';
import { DisjointMajorityLabels, type DisjointLabelPlacements } from './membership/DisjointMajorityLabels.tsx';
import type { ServerGroup } from './membership/groups.ts';
import { LeaseBar } from './servers/LeaseBar.tsx';
import { BlockedMessages, NetworkLinks, LostMessages } from './network/links.tsx';
import type { StageAnimator } from './layout/animator.ts';
import { useQuorumResponses } from './servers/QuorumRing.tsx';
import { ServerLabels } from './servers/ServerLabels.tsx';
import { ServerBackdrop, ServerIcon, DiskWrites } from './servers/tokens.tsx';
import type { SnapshotLabel } from './servers/snapshot-notes.ts';
import { SnapshotTransfers } from './servers/SnapshotTransfers.tsx';
import styles from './Stage.module.css';
import { membershipStyleOf, quorumKnownTo } from './servers/membership-status.ts';
import type { StageCluster } from './servers/status-lines.ts';
import { placeUnanswered, UnansweredRequests } from './servers/UnansweredRequests.tsx';
import type { ServerPerspective } from './servers/use-server-perspective.ts';

/** The props that the drawing and its interactive controls share. */
export interface StageContent {
  readonly stageLayout: StageLayout;
  readonly cluster: StageCluster;
  /** The role to draw for each server, indexed by id. It can lag behind the real role during playback. */
  readonly roles: readonly RoleName[];
  readonly messages: readonly MessageInFlight[];
  readonly selection: Selection;
  readonly perspective: ServerPerspective;
  readonly animator: StageAnimator;
}

export interface SceneProps extends StageContent {
  /** All messages in flight, including those that are collapsed into piles. */
  readonly allMessagesInFlight: readonly MessageInFlight[];
  /** The selected message, if it has been delivered or lost. */
  readonly endedMessage: MessageRecord | null;
  readonly groups: readonly ServerGroup[];
  readonly disjointLabels: DisjointLabelPlacements | null;
  readonly blockedMessages: readonly TimelineMessage[];
  /** Vote requests that were ignored because of leader stickiness. */
  readonly unansweredRequests: readonly TimelineMessage[];
  readonly snapshotLabels: readonly SnapshotLabel[];
  readonly linkFaults: readonly LinkFaultArrow[];
  /** Whether messages have glyphs. At high speeds, they are drawn as plain lines. */
  readonly showsGlyphs: boolean;
  /** The servers inside the partition lasso. `linksToCut` has the links that the cutting stroke crosses. */
  readonly lassoedServers: readonly number[];
  readonly linksToCut: readonly LinkShape[];
}

const NO_MESSAGES: readonly MessageInFlight[] = [];

/** Draws the cluster in three SVG layers: links and timers, servers and labels, and messages. */
export const Scene = memo(function Scene(props: SceneProps) {
  const {
    stageLayout: baseLayout,
    cluster,
    roles,
    messages,
    allMessagesInFlight,
    selection,
    showsGlyphs,
    lassoedServers,
    linksToCut,
    animator,
  } = props;
  const { endedMessage, groups, blockedMessages, unansweredRequests, snapshotLabels, linkFaults, perspective } = props;
  const { playing, firstVisitHint, lesson, presenting } = useStoreFields(
    'playing',
    'firstVisitHint',
    'lesson',
    'presenting',
  );
  const unansweredLayout = useMemo(
    () => placeUnanswered(unansweredRequests, baseLayout),
    [unansweredRequests, baseLayout],
  );
  const { stageLayout, endedPlacement } = useMemo(() => {
    const layout = unansweredLayout.stageLayout;
    const placement = endedMessage && placeEndedMessage(endedMessage, layout);
    return {
      endedPlacement: placement,
      stageLayout: placement ? { ...layout, occupiedBoxes: [...layout.occupiedBoxes, ...placement.boxes] } : layout,
    };
  }, [unansweredLayout, endedMessage]);
  const { ring, positions, wideRingServers, sideLetters } = stageLayout;
  const groupOutlines = useMemo(() => groupOutlinesOf(groups, stageLayout), [groups, stageLayout]);
  const servers = cluster.servers.slice(1);
  const showsHint = firstVisitHint === 'crashLeader' && showsGlyphs && lesson === null && !presenting;
  const hintedLeader = showsHint ? servers.find(({ role, status }) => role === 'leader' && status === 'up') : undefined;
  const replyCounts = useQuorumResponses(cluster, playing);
  // `viewAs` is the server whose perspective is shown, or 0. `diffLabels` has the servers that differ in the compared
  // branch or the planned configuration.
  const { viewAs, diffLabels } = perspective;
  const isDimmed = (id: number) => viewAs !== 0 && viewAs !== id;
  const serverProps = (server: ServerState) => ({
    id: server.id,
    ...positions[server.id]!,
    radius: ring.serverRadius,
    hasWideTimerRing: wideRingServers.includes(server.id),
    role: roles[server.id]!,
    status: server.status,
    membershipStyle: membershipStyleOf(server),
    isDimmed: isDimmed(server.id),
  });
  const highlightOf = (id: number) => {
    if (selection.kind === 'server' && selection.server === id) return 'selected';
    if (lassoedServers.includes(id)) return 'caught';
    return diffLabels.has(id) ? 'differs' : 'none';
  };
  return (
    <>
      <svg className={styles.layer} aria-hidden="true">
        <GroupAreas outlines={groupOutlines} />
        <g className={styles.network} data-unknown={viewAs !== 0 || undefined}>
          <NetworkLinks
            stageLayout={stageLayout}
            selected={selection.kind === 'link' ? selection : null}
            linksToCut={linksToCut}
            messages={showsGlyphs ? messages : NO_MESSAGES}
          />
          <LinkFaults linkFaults={linkFaults} />
          <BlockedMessages blocked={blockedMessages} stageLayout={stageLayout} />
          <UnansweredRequests marks={unansweredLayout.marks} label={unansweredLayout.label} />
          <PendingRequestLines stageLayout={stageLayout} />
        </g>
        {servers.map((server) => (
          <ServerBackdrop
            key={server.id}
            {...serverProps(server)}
            {...quorumRingCounts(server, replyCounts[server.id], quorumKnownTo(cluster, server.id))}
            term={server.currentTerm}
            isInsideOutline={groupOutlines.some((hull) => hull.servers.includes(server.id))}
            highlight={highlightOf(server.id)}
            animator={animator}
          />
        ))}
        <GroupOutlines outlines={groupOutlines} />
      </svg>
      <svg className={styles.layer} aria-hidden="true">
        {servers.map((server) => (
          <ServerIcon
            key={server.id}
            {...serverProps(server)}
            term={server.currentTerm}
            sideLetter={sideLetters[server.id]!}
          />
        ))}
        {servers.map(
          ({ id, lease, status, currentTerm }) =>
            lease &&
            status === 'up' &&
            !isDimmed(id) && (
              <LeaseBar key={id} {...lease} term={currentTerm} at={positions[id]!} radius={ring.serverRadius} />
            ),
        )}
        <ServerLabels
          stageLayout={stageLayout}
          cluster={cluster}
          perspective={perspective}
          replyCounts={replyCounts}
          snapshotLabels={snapshotLabels}
          ignoredRequests={unansweredLayout.marks}
          hintedLeader={hintedLeader?.id ?? 0}
        />
        <SnapshotTransfers snapshotLabels={snapshotLabels} cluster={cluster} viewAs={viewAs} />
        {props.disjointLabels && <DisjointMajorityLabels {...props.disjointLabels} />}
        {!playing && <DiskWrites servers={servers} stageLayout={stageLayout} />}
      </svg>
      <svg className={styles.layer} aria-hidden="true">
        {endedPlacement && <EndedMessage {...endedPlacement} />}
        <MessagesInFlight
          stageLayout={stageLayout}
          messages={messages}
          snapshotLabels={snapshotLabels}
          selectedMessageId={selection.kind === 'message' ? selection.message : 0}
          viewAs={viewAs}
          showsGlyphs={showsGlyphs}
          animator={animator}
        />
        {/* Clients are drawn above the messages, so that a message's line never crosses a client's name. */}
        <Clients
          stageLayout={stageLayout}
          selectedClientId={selection.kind === 'client' ? selection.client : 0}
          isDimmed={viewAs !== 0}
        />
        <LostMessages stageLayout={stageLayout} messages={allMessagesInFlight} showsGlyphs={showsGlyphs} />
      </svg>
    </>
  );
});

/**
 * Returns the counts for a leader's quorum ring. A leadership transfer without CheckQuorum gets a plain timer ring.
 */
function quorumRingCounts(
  { role, transferee, respondedServers }: ServerState,
  replyCount: number | undefined,
  { voterCount, quorumSize }: ReturnType<typeof quorumKnownTo>,
) {
  if (role === 'leader' && replyCount !== undefined) return { replyCount, voterCount, quorumSize };
  // `transferee` is the target of a leadership transfer in progress. Only CheckQuorum tracks `respondedServers`.
  return transferee === undefined && respondedServers === undefined ? NO_RING : TIMER_ONLY;
}
const NO_RING = { replyCount: 0, voterCount: 1, quorumSize: 1 };
const TIMER_ONLY = { replyCount: 1, voterCount: 1, quorumSize: 1 };
