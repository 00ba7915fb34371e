/**
 * Helpers for jumping to the first violation. A safety violation takes precedence over a linearizability violation.
 */
import { actions, mainViolation, type State, useStore } from '../store/index.ts';

export const selectHasViolation = ({ violations, verdict }: State): boolean =>
  violations.length > 0 || verdict.kind === 'notLinearizable';

export function showFirstViolation(): void {
  const { violations, verdict } = useStore.getState();
  actions.openPanel('safety');
  const violation = mainViolation(violations);
  if (violation !== undefined) actions.select({ kind: 'event', event: violation.event });
  // Seek to just after the conflicting response, because the conflict's bars are visible only around that time.
  else if (verdict.kind === 'notLinearizable') actions.seekMoment({ events: verdict.conflict.event + 1, now: 0 });
}
