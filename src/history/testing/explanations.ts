/** Test helpers for causal chains. */
import { type EventRow, type Explanation, type History, describeEvent, stepEvent } from '../index.ts';
import type { SimEvent } from '../../sim/index.ts';

/** Steps until an event has a happening of the kind `what` and satisfies `matches`, and returns that event. */
export function stepUntil(
  history: History,
  what: string,
  matches: (event: SimEvent) => boolean = () => true,
): SimEvent {
  for (let steps = 0; steps < 5000; steps++) {
    const event = stepEvent(history);
    if (event === null) break;
    if (matches(event) && describeEvent(event).happenings.some((happening) => happening.what === what)) return event;
  }
  throw new Error(`No event had the happening ${what}.`);
}

/** Formats each link as its server, its main happening and its link kind, such as `S1 crash: silence`. */
export const summarizeCauses = ({ causes }: Explanation): string[] =>
  causes.map(
    ({ row, by: linkKind }) => `${row.server === 0 ? '' : `S${row.server} `}${mainHappeningOf(row)}: ${linkKind}`,
  );

function mainHappeningOf({ happenings }: EventRow): string {
  const mainHappening = happenings.find((happening) => happening.what !== 'commanded' || happening.name !== 'deliver')!;
  return mainHappening.what === 'commanded' ? mainHappening.name : mainHappening.what;
}
