import { stepText } from '../../../narration/events/step-text.ts';
import { unknownCommitText } from '../../../narration/state/replication-headline.ts';
import { useWorkerQuery } from '../../hooks/use-worker-query.ts';
import { actions, useStore } from '../../store/index.ts';

/** Says what the event that the user stepped to did. Returns '' if the user isn't stepping, or after a violation. */
export function useStepText(): string {
  const isStepping = useStore((state) => state.isStepping && !state.headline.isViolation);
  // Mentions an entry that is committed although its leader doesn't know that yet.
  const unknownCommit = useStore((state) => (isStepping ? unknownCommitText(state) : ''));
  const row = useWorkerQuery(actions.fetchLatestEvent, isStepping ? 'all' : null);
  return row ? stepText(row, unknownCommit) : '';
}
