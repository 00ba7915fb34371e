/** Chooses the one violation that a figure states. */
import { type ServerNames, withServerNames } from '../../formats/server-names.ts';
import type { LinearizabilityConflict } from '../../history/client-verdict.ts';
import { conflictDetail, conflictHeadline } from '../../narration/linearizability/conflict-headline.ts';
import type { Index } from '../../raft/core/types.ts';
import { checkOf, violationSentence } from '../../sim/checks/index.ts';
import { isEarlyCheck } from '../../sim/checks/severity.ts';
import { type EventId, NO_EVENT, type Violation } from '../../sim/state/types.ts';
import type { Verdict } from './types.ts';

export interface Conflict {
  /** The property that doesn't hold. */
  readonly property: string;
  readonly verdict: Verdict;
  /** The event that violates the property. */
  readonly event: EventId;
  /** The events at servers that contradict each other. */
  readonly ringedEvents: readonly EventId[];
  /** The log index that they are about, or 0. */
  readonly index: Index;
  readonly violation?: Violation;
  /** The client operations that can't be linearized together. */
  readonly operationIds: readonly number[];
}

/** State Machine Safety comes first, because the other properties only serve it. */
export function chooseConflict(
  violations: readonly Violation[],
  history: LinearizabilityConflict | null,
  names: ServerNames | undefined,
): Conflict | null {
  const violation =
    violations.find(({ check }) => check === 'stateMachineSafety') ??
    violations.find(({ check }) => !isEarlyCheck(check)) ??
    (history === null ? violations[0] : undefined);
  if (violation !== undefined) {
    const { check, event, conflictingEvent } = violation;
    const property = checkOf(check).label;
    const detail = withServerNames(violationSentence(violation), names);
    const verdict = { isViolation: true, headline: `${property} is violated`, detail };
    const ringedEvents = conflictingEvent === NO_EVENT ? [event] : [conflictingEvent, event];
    return { property, verdict, event, ringedEvents, index: violation.index, violation, operationIds: [] };
  }
  if (history === null) return null;
  const repetition = history.cause?.kind === 'appliedTwice' ? history.cause : null;
  const detail = withServerNames(`${conflictHeadline(history)}. ${conflictDetail(history)}`, names);
  return {
    property: 'Linearizability',
    verdict: { isViolation: true, headline: 'Not linearizable', detail },
    event: history.event,
    ringedEvents: repetition ? [repetition.event] : [],
    index: repetition?.entries[1] ?? 0,
    operationIds: [...history.operations, history.offendingOperation].map(({ id }) => id),
  };
}
