/** How one server sees the others (`viewAs`), and how the compared branch has them, as the stage tells it. */
import { useMemo } from 'react';
import { useWorkerQuery } from '../../../hooks/use-worker-query.ts';
import { useStoreFields } from '../../../hooks/use-store-fields.ts';
import { actions } from '../../../store/index.ts';
import type { ServerBelief } from './beliefs.ts';

export interface ServerPerspective {
  /** The server through whose eyes we look; 0 = nobody's. */
  readonly viewAs: number;
  /** By server id; those of whom nothing is told are themselves. */
  readonly beliefs: ReadonlyMap<number, ServerBelief>;
  /** By server id: what it is in the compared branch, where that differs. */
  readonly elsewhere: ReadonlyMap<number, string>;
}

export function useServerPerspective(): ServerPerspective {
  const { viewAs, comparedBranch, clock } = useStoreFields('viewAs', 'comparedBranch', 'clock');
  const beliefs = useWorkerQuery(askBeliefs, viewAs === 0 ? null : viewAs);
  const elsewhere = useWorkerQuery(askElsewhere, comparedBranch === 0 ? null : comparedBranch);
  const at = viewAs === 0 ? 0 : clock;
  return useMemo(
    () => ({ viewAs, beliefs: beliefs?.(at) ?? NO_BELIEFS, elsewhere: elsewhere ?? NOT_ELSEWHERE }),
    [viewAs, beliefs, elsewhere, at],
  );
}

const NO_BELIEFS: ServerPerspective['beliefs'] = new Map();
const NOT_ELSEWHERE: ServerPerspective['elsewhere'] = new Map();

/** The words for it come with the first answer. As time goes by, what was heard is longer ago. */
async function askBeliefs(server: number): Promise<((now: number) => ServerPerspective['beliefs']) | null> {
  const [{ beliefsOf }, knowledge] = await Promise.all([import('./beliefs.ts'), actions.fetchServerKnowledge(server)]);
  return knowledge && ((now) => beliefsOf(knowledge, now));
}

async function askElsewhere(branch: number): Promise<ServerPerspective['elsewhere'] | null> {
  const [{ firstDifferencesOf: elsewhereOf }, comparison] = await Promise.all([
    import('./beliefs.ts'),
    actions.fetchBranchComparison(branch),
  ]);
  return comparison && elsewhereOf(comparison);
}
