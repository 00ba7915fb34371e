/** Decides whether a slide's header reports a violation. */
import type { FocusView } from '../../../formats/focus.ts';
import { checkName } from '../../../narration/index.ts';
import type { Violation } from '../../../sim/state/types.ts';
import type { Scene } from '../../../workers/simulation/scene/types.ts';
import { mainViolation } from '../../store/catalog.ts';
import { slideText } from './text.ts';

const VIEWS_OF_ENTRIES: ReadonlySet<FocusView> = new Set(['logs', 'replicas', 'state']);

/** Returns the name of a violated property that the picture shows, or '' if it shows none. */
export function violatedPropertyIn({ focus, violations, linearizability, comparison }: Scene): string {
  // Each half of a split view reports its own outcome.
  if (comparison) return '';
  // Every view draws roles and terms, so every view shows two leaders.
  const isDrawn = ({ check }: Violation) =>
    check === 'electionSafety' || focus.views.some((view) => VIEWS_OF_ENTRIES.has(view));
  // A slide is about the latest events, so a later violation takes precedence.
  const violation = mainViolation(violations.filter(isDrawn).toReversed());
  if (violation !== undefined) return checkName(violation.check);
  const drawsConflict =
    linearizability?.kind === 'notLinearizable' &&
    focus.clients?.includes(linearizability.conflict.offendingOperation.client);
  return drawsConflict ? slideText.linearizability : '';
}
