import fc from 'fast-check';
import { expect, test } from 'vitest';
import { createQueue, ScheduledKind, forkQueue, dequeue, enqueue, removeWhere, firstSlot } from './event-queue.ts';

const actions = fc.array(
  fc.oneof(
    fc.record({ push: fc.integer({ min: 0, max: 20 }) }),
    fc.constant('pop' as const),
    fc.record({ remove: fc.integer({ min: 2, max: 5 }) }),
  ),
  { maxLength: 300 },
);

test('dequeues by time and then by sequence number, after any mix of insertions and removals', () => {
  fc.assert(
    fc.property(actions, (actionList) => {
      const queue = createQueue(1);
      let expectedQueue: { time: number; seq: number }[] = [];
      let seq = 0;
      for (const action of actionList) {
        if (action === 'pop') {
          if (expectedQueue.length === 0) continue;
          const slot = firstSlot(queue);
          expect({ time: queue.time[slot], seq: queue.seq[slot] }).toEqual(expectedQueue.shift());
          dequeue(queue);
        } else if ('push' in action) {
          enqueue(queue, action.push, seq, ScheduledKind.electionTimer, 1, null);
          expectedQueue.push({ time: action.push, seq: seq++ });
          expectedQueue.sort((a, b) => a.time - b.time || a.seq - b.seq);
        } else {
          removeWhere(queue, (slot) => queue.seq[slot]! % action.remove === 0);
          expectedQueue = expectedQueue.filter((item) => item.seq % action.remove !== 0);
        }
      }
      const fork = forkQueue(queue);
      const remainingSeqs: number[] = [];
      for (; fork.size > 0; dequeue(fork)) remainingSeqs.push(fork.seq[firstSlot(fork)]!);
      expect(remainingSeqs).toEqual(expectedQueue.map((item) => item.seq));
      expect(queue.size).toBe(expectedQueue.length);
    }),
  );
});
