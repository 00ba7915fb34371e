// Moving through a long run in Node, what remembering it takes, and whether it is remembered as it was.
import { heapRow, navigationRows, consistencyRows, reachRows, memoryRows } from './rows.mjs';
import { runInNode } from '../harness/node-runner.mjs';

export const title = 'History, Node';

export async function measure() {
  const journeys = await runInNode('history/navigation');
  const weight = await runInNode('history/memory');
  const proof = await runInNode('history/consistency');
  return [
    ...navigationRows(journeys, 'in the handler'),
    heapRow(weight.hours, weight.heap),
    ...memoryRows(weight),
    ...reachRows(weight),
    ...consistencyRows(proof),
  ];
}
