/** The groups of servers that the stage outlines: old and new members while both decide, or majorities that did not meet. */
import { useMemo } from 'react';
import { nextDecision } from '../../../components/quorum/pending-decisions.ts';
import { useWorkerQuery } from '../../../hooks/use-worker-query.ts';
import { votersAmong, type QuorumRow, quorumRows } from '../../../../narration/index.ts';
import { actions, type Explanation, mainViolation, type State, useStore } from '../../../store/index.ts';
import type { StageCluster } from '../servers/status-lines.ts';

export interface ServerGroup {
  /** Solid and dashed, or numbered. */
  readonly look: 'old' | 'new' | 'first' | 'second';
  readonly servers: readonly number[];
}

type Clash = Explanation['quorumConflicts'][number];

const selectBroken = ({ violations }: State): number | null => mainViolation(violations)?.event ?? null;
const askClash = async (event: number): Promise<Clash | null> =>
  (await actions.fetchExplanation({ about: 'event', event }))?.quorumConflicts[0] ?? null;

/** What is outlined now; it stays the same as long as its servers do. */
export function useServerGroups({ members }: Pick<StageCluster, 'members'>): readonly ServerGroup[] {
  const clash = useWorkerQuery(askClash, useStore(selectBroken));
  const { outgoing, voters } = members.now;
  return useMemo(() => {
    if (clash) return clashing(clash);
    return outgoing.length === 0
      ? []
      : [
          { look: 'old', servers: outgoing },
          { look: 'new', servers: voters },
        ];
  }, [clash, outgoing, voters]);
}

/** Two quorums that should have met, and did not (Figure 10). */
function clashing({ decisions, overlap }: Clash): readonly ServerGroup[] {
  const [first, second] = decisions;
  if (!first || !second || overlap.length > 0) return [];
  const quorum = ({ configuration, agreed }: Clash['decisions'][number]) => votersAmong(configuration, agreed);
  return [
    { look: 'first', servers: quorum(first) },
    { look: 'second', servers: quorum(second) },
  ];
}

/**
 * The cluster as it is told of. Where two majorities did not meet, each leader goes by members of its own: nobody can say
 * then who is none.
 */
export function clusterForLabels(cluster: StageCluster, groups: readonly ServerGroup[]): StageCluster {
  if (groups[0]?.look !== 'first') return cluster;
  const servers = cluster.servers.map((server) => {
    if (server?.standing === undefined) return server!;
    const { standing: _, ...rest } = server;
    return rest;
  });
  return { ...cluster, servers };
}

/** Of the old and of the new members, who has agreed to what is decided next. */
export function jointQuorumProgress(cluster: StageCluster): readonly QuorumRow[] {
  const { now } = cluster.members;
  return quorumRows(now, nextDecision(cluster)?.agreed ?? []);
}
