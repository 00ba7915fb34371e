/**
 * The server groups that the cluster view outlines: C_old and C_new during joint consensus, or two disjoint majorities.
 */
import { useMemo } from 'react';
import { nextDecision } from '../../../components/quorum/pending-decisions.ts';
import { useWorkerQuery } from '../../../hooks/use-worker-query.ts';
import { votersAmong, type QuorumRow, quorumRows } from '../../../../narration/index.ts';
import { actions, type Explanation, mainViolation, type State, useStore } from '../../../store/index.ts';
import type { StageCluster } from '../servers/status-lines.ts';

export interface ServerGroup {
  /** 'old' has a solid outline and 'new' a dashed one. 'first' and 'second' are the numbered disjoint majorities. */
  readonly look: 'old' | 'new' | 'first' | 'second';
  readonly servers: readonly number[];
}

type QuorumConflict = Explanation['quorumConflicts'][number];

const selectViolationEvent = ({ violations }: State): number | null => mainViolation(violations)?.event ?? null;
const fetchConflict = async (event: number): Promise<QuorumConflict | null> =>
  (await actions.fetchExplanation({ about: 'event', event }))?.quorumConflicts[0] ?? null;

/** Returns the groups to outline. The array keeps its identity while the groups don't change. */
export function useServerGroups({ members }: Pick<StageCluster, 'members'>): readonly ServerGroup[] {
  const conflict = useWorkerQuery(fetchConflict, useStore(selectViolationEvent));
  // `members.now` is the newest leader's configuration. `outgoing` is C_old during joint consensus, or empty.
  const { outgoing, voters } = members.now;
  return useMemo(() => {
    if (conflict) return disjointGroups(conflict);
    return outgoing.length === 0
      ? []
      : [
          { look: 'old', servers: outgoing },
          { look: 'new', servers: voters },
        ];
  }, [conflict, outgoing, voters]);
}

/** Returns the two quorums of a conflict if they are disjoint (Figure 10). */
function disjointGroups({ decisions, overlap }: QuorumConflict): readonly ServerGroup[] {
  const [firstDecision, secondDecision] = decisions;
  if (!firstDecision || !secondDecision || overlap.length > 0) return [];
  const quorum = ({ configuration, agreed }: QuorumConflict['decisions'][number]) => votersAmong(configuration, agreed);
  return [
    { look: 'first', servers: quorum(firstDecision) },
    { look: 'second', servers: quorum(secondDecision) },
  ];
}

/**
 * Returns the cluster to use for labels. With disjoint majorities, the leaders disagree about the configuration, so no
 * server is labeled as a non-member.
 */
export function clusterForLabels(cluster: StageCluster, groups: readonly ServerGroup[]): StageCluster {
  if (groups[0]?.look !== 'first') return cluster;
  const servers = cluster.servers.map((server) => {
    // `standing` is the membership status. A server without one is drawn as a voter.
    if (server?.standing === undefined) return server!;
    const { standing: _, ...rest } = server;
    return rest;
  });
  return { ...cluster, servers };
}

/** Returns the servers in C_old and in C_new that have agreed to the next commit or election. */
export function jointQuorumProgress(cluster: StageCluster): readonly QuorumRow[] {
  const { now: configuration } = cluster.members;
  return quorumRows(configuration, nextDecision(cluster)?.agreed ?? []);
}
