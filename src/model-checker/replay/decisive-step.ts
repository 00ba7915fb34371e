/**
 * Given a run that the model checker found for a query, chooses the step that best explains the result. A rule report
 * records that a protocol rule acted in an event. It `isViolated` if the rule was turned off and that mattered.
 */
import { findDecisiveElectionEvent } from '../../history/describe/elections/elections.ts';
import { describeEvent } from '../../history/index.ts';
import { becomesLeader } from '../../sim/conditions/predicates/event-tests.ts';
import type { SimEvent } from '../../sim/index.ts';
import type { WitnessRun } from '../types.ts';

/** `steps` lists the server events of each step. */
export function findDecisiveEvent(steps: readonly (readonly SimEvent[])[]): WitnessRun['decisiveEvent'] {
  const events = steps.flatMap((stepEvents, step) =>
    stepEvents.map((event) => ({ step, event, ruleReports: describeEvent(event).firedRules })),
  );
  for (const { step: stepIndex, event, ruleReports } of events) {
    const violatedReport = ruleReports.find((report) => report.isViolated);
    if (violatedReport !== undefined) return { stepIndex, event: event.id, rule: violatedReport.rule };
  }
  const election = events.findLast(({ event }) => becomesLeader(event));
  if (election !== undefined) {
    const { event, rule } = findDecisiveElectionEvent(election.event, steps.flat());
    return { stepIndex: steps.findIndex((stepEvents) => stepEvents.includes(event)), event: event.id, rule };
  }
  // Name no rule here, because the last rule that fired may have nothing to do with the query.
  const lastEvent = events.at(-1);
  return lastEvent === undefined ? null : { stepIndex: lastEvent.step, event: lastEvent.event.id, rule: null };
}
