/**
 * Who lets things happen: the world by itself (auto), or the user, one choice at a time (manual). The clock can change
 * hands in the middle of a run, so that a class runs to the interesting moment and goes on by hand.
 */
import { startRequestTimer, retryAllNow } from '../clients/client.ts';
import { ensureAllWorkloads } from '../clients/workload.ts';
import { resumeWrites } from './disk.ts';
import { holdAllMessages, sendAllHeld } from '../network/network.ts';
import { DueKind, removeWhere } from '../state/event-queue.ts';
import { restartTimer, timerOf, TIMERS } from './timers.ts';
import type { Micros } from '../state/types.ts';
import type { World } from '../state/world.ts';

/** What happens by itself when its time comes, and under the manual clock never does. */
const AUTOMATIC_KINDS: readonly number[] = [
  DueKind.election,
  DueKind.heartbeat,
  DueKind.silence,
  DueKind.write,
  DueKind.clientTimeout,
  DueKind.work,
];

/**
 * auto to manual: what is on its way waits, lost or not; timers and writes keep the times at which they would be due,
 * which show their order. A client has no patience to lose, and one that paused before its next attempt makes it now.
 */
export function switchToManualClock(world: World): void {
  world.manual = true;
  holdAllMessages(world);
  removeWhere(world.queue, (slot) => AUTOMATIC_KINDS.includes(world.queue.kind[slot]!));
  for (const node of world.nodes) for (const kind of TIMERS) node[kind].queuedSeq = -1;
  retryAllNow(world);
}

/**
 * manual to auto: what was held sets out now; timers and writes whose time has passed meanwhile are due at once, in
 * the order in which they would have been.
 */
export function switchToAutoClock(world: World): void {
  world.manual = false;
  sendAllHeld(world);
  const due: { readonly at: Micros; readonly seq: number; readonly start: () => void }[] = [];
  for (const node of world.nodes) {
    for (const kind of TIMERS) {
      const timer = timerOf(node, kind);
      // That of a paused server stands still; what was overdue when it stopped has nothing left.
      timer.remaining = Math.max(0, timer.remaining);
      if (timer.deadline === Infinity) continue;
      due.push({ at: timer.deadline, seq: timer.seq, start: () => restartTimer(world, node, kind) });
    }
    const [write] = node.writes;
    if (write !== undefined) {
      due.push({ at: write.dueAt, seq: node.writeSeq, start: () => resumeWrites(world, node) });
    }
  }
  due.sort((a, b) => a.at - b.at || a.seq - b.seq).forEach(({ start }) => start());
  for (const operation of world.clients.open) startRequestTimer(world, operation);
  ensureAllWorkloads(world, world.events);
}
