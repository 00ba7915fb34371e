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
  // A violation keeps its explanation, and Details describes the step.
  if (!row || headline.isViolation) return placeholder;
  return <StatusHeadline {...headline} detail={stepText(row, unknownCommit)} />;
}
