/** The way to what has gone wrong first: a safety property, else an answer to a client. */
import { actions, mainViolation, type State, useStore } from '../store/index.ts';

export const selectHasViolation = ({ violations, verdict }: State): boolean =>
  violations.length > 0 || verdict.kind === 'notLinearizable';

export function showFirstViolation(): void {
  const { violations, verdict } = useStore.getState();
  actions.openPanel('safety');
  const violation = mainViolation(violations);
  if (violation !== undefined) actions.select({ kind: 'event', event: violation.event });
  // The bars that conflict are seen only about their time.
  else if (verdict.kind === 'notLinearizable') actions.seekMoment({ events: verdict.conflict.event + 1, now: 0 });
}
