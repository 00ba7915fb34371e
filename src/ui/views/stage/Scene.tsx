import { memo, useMemo } from 'react';
import { useStoreFields } from '../../hooks/use-store-fields.ts';
import type { RoleName } from '../../../raft/core/types.ts';
import type { MessageInFlight, Selection, ServerState, TimelineMessage } from '../../store/index.ts';
import type { Arrangement, LinkShape } from './layout/arrangement.ts';
import { Clients, PendingRequestLines } from './network/Clients.tsx';
import type { LinkFaultArrow } from './network/link-fault-arrows.ts';
import { LinkFaults } from './network/LinkFaults.tsx';
import { MessagesInFlight } from './network/MessagesInFlight.tsx';
import { GroupOutlines, groupOutlinesOf, DisjointMajorityLabels } from './membership/group-outlines.tsx';
import type { ServerGroup } from './membership/groups.ts';
import { LeaderHint } from './servers/ServerLabel.tsx';
import { LeaseBar } from './servers/LeaseBar.tsx';
import { BlockedMessages, NetworkLinks, LostMessages } from './network/links.tsx';
import type { StageAnimator } from './layout/animator.ts';
import { useQuorumResponses } from './servers/QuorumRing.tsx';
import { ServerLabels } from './servers/ServerLabels.tsx';
import { TokenBackdrop, ServerToken, DiskWrites } from './servers/tokens.tsx';
import type { SnapshotNote } from './servers/snapshot-notes.ts';
import { SnapshotTransfers } from './servers/SnapshotTransfers.tsx';
import styles from './Stage.module.css';
import { tokenStyleOf, quorumAt } from './servers/membership-status.ts';
import type { StageCluster } from './servers/status-lines.ts';
import { placeUnanswered, UnansweredRequests } from './servers/UnansweredRequests.tsx';
import type { ServerPerspective } from './servers/use-server-perspective.ts';

/** What the stage shows, as the picture and its buttons take it. */
export interface StageContent {
  readonly arrangement: Arrangement;
  readonly cluster: StageCluster;
  /** As they are drawn, by server id. */
  readonly roles: readonly RoleName[];
  readonly messages: readonly MessageInFlight[];
  readonly selection: Selection;
  readonly eyes: ServerPerspective;
  readonly movers: StageAnimator;
}

export interface SceneProps extends StageContent {
  /** With those that lie in piles. */
  readonly inFlight: readonly MessageInFlight[];
  readonly groups: readonly ServerGroup[];
  readonly blocked: readonly TimelineMessage[];
  /** Requests that loyal servers do not answer. */
  readonly unanswered: readonly TimelineMessage[];
  readonly snapshots: readonly SnapshotNote[];
  readonly flaws: readonly LinkFaultArrow[];
  /** Messages with glyphs; above 20x they are lines. */
  readonly glyphs: boolean;
  /** What the lasso or the cutting stroke holds just now. */
  readonly caught: readonly number[];
  readonly crossed: readonly LinkShape[];
}

/** The picture, in three layers: the network and the timers, the servers with their words, and what flies. */
export const Scene = memo(function Scene(props: SceneProps) {
  const { arrangement: whole, cluster, roles, messages, inFlight, selection, glyphs, caught, crossed, movers } = props;
  const { groups, blocked, unanswered, snapshots, flaws, eyes } = props;
  const { playing, hint, lesson, presenting } = useStoreFields('playing', 'hint', 'lesson', 'presenting');
  const open = useMemo(() => placeUnanswered(unanswered, whole), [unanswered, whole]);
  const { arrangement } = open;
  const { ring, positions, wide, letters } = arrangement;
  const hulls = useMemo(() => groupOutlinesOf(groups, arrangement), [groups, arrangement]);
  const servers = cluster.servers.slice(1);
  const hinted = hint === 'crashLeader' && glyphs && lesson === null && !presenting;
  const led = hinted ? servers.find(({ role, status }) => role === 'leader' && status === 'up') : undefined;
  const heard = useQuorumResponses(cluster, playing);
  const { viewAs, elsewhere } = eyes;
  const unknown = (id: number) => viewAs !== 0 && viewAs !== id;
  const placeOf = (server: ServerState) => ({
    id: server.id,
    ...positions[server.id]!,
    radius: ring.radius,
    isWide: wide.includes(server.id),
    role: roles[server.id]!,
    status: server.status,
    look: tokenStyleOf(server),
    unknown: unknown(server.id),
  });
  const ringOf = (id: number) => {
    if (selection.kind === 'server' && selection.server === id) return 'selected';
    if (caught.includes(id)) return 'caught';
    return elsewhere.has(id) ? 'differs' : 'none';
  };
  return (
    <>
      <svg className={styles.layer} aria-hidden="true">
        <GroupOutlines hulls={hulls} />
        <g className={styles.network} data-unknown={viewAs !== 0 || undefined}>
          <NetworkLinks
            arrangement={arrangement}
            selected={selection.kind === 'link' ? selection : null}
            crossed={crossed}
          />
          <LinkFaults flaws={flaws} />
          <BlockedMessages blocked={blocked} arrangement={arrangement} />
          <UnansweredRequests notes={open.notes} said={open.said} />
          <PendingRequestLines arrangement={arrangement} />
        </g>
        {servers.map((server) => (
          <TokenBackdrop
            key={server.id}
            {...placeOf(server)}
            {...countedBy(server, heard[server.id], quorumAt(cluster, server.id))}
            term={server.currentTerm}
            inside={hulls.some((hull) => hull.servers.includes(server.id))}
            ring={ringOf(server.id)}
            movers={movers}
          />
        ))}
      </svg>
      <svg className={styles.layer} aria-hidden="true">
        {servers.map((server) => (
          <ServerToken key={server.id} {...placeOf(server)} term={server.currentTerm} letter={letters[server.id]!} />
        ))}
        {servers.map(
          ({ id, lease, status, currentTerm }) =>
            lease &&
            status === 'up' &&
            !unknown(id) && (
              <LeaseBar key={id} {...lease} term={currentTerm} at={positions[id]!} radius={ring.radius} />
            ),
        )}
        <ServerLabels
          arrangement={arrangement}
          cluster={cluster}
          eyes={eyes}
          heard={heard}
          snapshots={snapshots}
          unanswered={open.notes}
          hinted={led?.id ?? 0}
        />
        <SnapshotTransfers snapshots={snapshots} cluster={cluster} viewAs={viewAs} />
        <DisjointMajorityLabels groups={groups} hulls={hulls} arrangement={arrangement} />
        {!playing && <DiskWrites servers={servers} arrangement={arrangement} />}
      </svg>
      <svg className={styles.layer} aria-hidden="true">
        <MessagesInFlight
          arrangement={arrangement}
          messages={messages}
          snapshots={snapshots}
          selected={selection.kind === 'message' ? selection.message : 0}
          viewAs={viewAs}
          glyphs={glyphs}
          movers={movers}
        />
        {/* Above what flies: the line of one strikes out no other's name. */}
        <Clients
          arrangement={arrangement}
          selected={selection.kind === 'client' ? selection.client : 0}
          unknown={viewAs !== 0}
        />
        {led && <LeaderHint leader={led.id} arrangement={arrangement} />}
        <LostMessages arrangement={arrangement} messages={inFlight} glyphs={glyphs} />
      </svg>
    </>
  );
});

/** Around a leader that hands over without counting answers the ring is its timer alone. */
function countedBy(
  { role, transferee }: ServerState,
  heard: number | undefined,
  { of, needed }: ReturnType<typeof quorumAt>,
) {
  if (role === 'leader' && heard !== undefined) return { heard, of, needed };
  return transferee === undefined ? NOBODY_COUNTED : ONE_OF_ONE;
}
const NOBODY_COUNTED = { heard: 0, of: 1, needed: 1 };
const ONE_OF_ONE = { heard: 1, of: 1, needed: 1 };
