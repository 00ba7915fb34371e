/** Leadership that changes hands on purpose, and the short time without a leader that it costs. */
import { type RolePiece, pieceAfter } from '../../geometry/timeline/role-bars.ts';
import type { EventId, Micros } from '../../../sim/state/types.ts';
import type { TimelineMark } from '../../store/index.ts';

/** What takes longer has failed, and an election has followed it. */
const LONGEST = 1_000_000;

/** By the event in which the successor began to lead: how long nobody did. `marks` are in the order of time. */
export function transferGaps(
  marks: readonly TimelineMark[],
  piecesOf: (server: number) => readonly RolePiece[],
): ReadonlyMap<EventId, Micros> {
  const gaps = new Map<EventId, Micros>();
  for (const { at, name, args } of marks) {
    if (name !== 'transfer') continue;
    const led = marks.find((mark) => mark.kind === 'leader' && mark.at > at);
    if (!led || led.server !== args['to'] || led.at - at > LONGEST) continue;
    const ended = pieceAfter(piecesOf(Number(args['server'])), at);
    // Who has not heard of its successor yet still leads: there is no gap.
    if (ended) gaps.set(led.event, Math.max(0, led.at - ended.at));
  }
  return gaps;
}
