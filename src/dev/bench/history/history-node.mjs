// Moving through a long run in Node, what remembering it takes, and whether it is remembered as it was.
import { heapRow, navigationRows, consistencyRows, reachRows, memoryRows } from './rows.mjs';
import { runInNode } from '../harness/node-runner.mjs';

export const title = 'History, Node';

export async function measure() {
  const journeys = await runInNode('history');
  const weight = await runInNode('weight');
  const proof = await runInNode('proof');
  return [
    ...navigationRows(journeys, 'in the handler'),
    heapRow(weight.hours, weight.heap),
    ...memoryRows(weight),
    ...reachRows(weight),
    ...consistencyRows(proof),
  ];
}
