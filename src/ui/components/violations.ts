/** Jumps to the first violation of a Raft safety property, or else of linearizability (reported in `clientVerdict`). */
import { actions, mainViolation, type State, useStore } from '../store/index.ts';

export const selectHasViolation = ({ violations, clientVerdict }: State): boolean =>
  violations.length > 0 || clientVerdict.kind === 'notLinearizable';

export function showFirstViolation(): void {
  const { violations, clientVerdict } = useStore.getState();
  actions.openPanel('safety');
  const violation = mainViolation(violations);
  if (violation !== undefined) actions.selectWithoutSwitchingTab({ kind: 'event', event: violation.event });
  // Seek to just after the conflicting response, because the conflict's bars are visible only around that time.
  // The event count determines the position, and the seek raises `now` to the time of that response.
  else if (clientVerdict.kind === 'notLinearizable')
    actions.seekMoment({ events: clientVerdict.conflict.event + 1, now: 0 });
}
