/** Which step of a found run to look at first. */
import { findDecisiveElectionEvent } from '../../history/describe/elections/elections.ts';
import { describeEvent } from '../../history/index.ts';
import { becomesLeader } from '../../sim/conditions/predicates/event-tests.ts';
import type { SimEvent } from '../../sim/index.ts';
import type { WitnessRun } from '../types.ts';

/** `steps`: by step, the events at servers. */
export function findDecisiveStep(steps: readonly (readonly SimEvent[])[]): WitnessRun['decisive'] {
  const events = steps.flatMap((taken, step) =>
    taken.map((event) => ({ step, event, fired: describeEvent(event).fired })),
  );
  for (const { step, event, fired } of events) {
    const off = fired.find((told) => told.off);
    if (off !== undefined) return { step, event: event.id, rule: off.rule };
  }
  const election = events.findLast(({ event }) => becomesLeader(event));
  if (election !== undefined) {
    const { event, rule } = findDecisiveElectionEvent(election.event, steps.flat());
    return { step: steps.findIndex((taken) => taken.includes(event)), event: event.id, rule };
  }
  // Not the last rule that was asked: what a leader makes of an answer may have nothing to do with the question.
  const last = events.at(-1);
  return last === undefined ? null : { step: last.step, event: last.event.id, rule: null };
}
