/** Stories as a teacher would tell them: where, what first, how it led on. */
import { type EventRow, type Explanation, type History, describeEvent, stepEvent } from '../index.ts';
import type { SimEvent } from '../../sim/index.ts';

/** Steps until an event means this. */
export function stepUntil(history: History, what: string, fits: (event: SimEvent) => boolean = () => true): SimEvent {
  for (let steps = 0; steps < 5000; steps++) {
    const event = stepEvent(history);
    if (event === null) break;
    if (fits(event) && describeEvent(event).happenings.some((happening) => happening.what === what)) return event;
  }
  throw new Error(`Never ${what}.`);
}

/** `S1 crash: silence`, `S2 startsElection: self`. */
export const summarizeCauses = ({ causes }: Explanation): string[] =>
  causes.map(({ row, by }) => `${row.server === 0 ? '' : `S${row.server} `}${firstOf(row)}: ${by}`);

function firstOf({ happenings }: EventRow): string {
  const first = happenings.find((happening) => happening.what !== 'commanded' || happening.name !== 'deliver')!;
  return first.what === 'commanded' ? first.name : first.what;
}
