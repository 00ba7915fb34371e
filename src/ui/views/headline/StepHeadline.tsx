import type { ReactNode } from 'react';
import { stepText } from '../../../narration/events/step-text.ts';
import { unknownCommitText } from '../../../narration/state/replication-headline.ts';
import { StatusHeadline } from '../../components/headline/StatusHeadline.tsx';
import { useWorkerQuery } from '../../hooks/use-worker-query.ts';
import { actions, useStore } from '../../store/index.ts';

/** The cluster's status, followed by what the latest event did. */
export function StepHeadline({ placeholder }: { readonly placeholder: ReactNode }) {
  const headline = useStore((state) => state.headline);
  const unknownCommit = useStore(unknownCommitText);
  const row = useWorkerQuery(actions.fetchLatestEvent, 'all');
  // The status already describes a violation.
  if (!row || row.outcomes[0]?.what === 'violates') return placeholder;
  return <StatusHeadline {...headline} detail={stepText(row, unknownCommit)} />;
}
