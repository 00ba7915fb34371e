import { expect, test } from 'vitest';
import { boxesOverlap, distanceToBox, segmentIntersectsBox } from '../../../geometry/plane.ts';
import { sampleState } from '../../../testing/scene.ts';
import { layOutClusterView } from '../layout/cluster-layout.ts';
import { linkFaultArrows } from '../network/link-fault-arrows.ts';
import { groupFaults } from './fault-groups.ts';

type Cuts = readonly (readonly [number, number])[];
const bothWays = (...pairs: Cuts): Cuts => pairs.flatMap(([a, b]) => [[a, b] as const, [b, a] as const]);
const size = { width: 54, height: 30 };

function layOutFaults(cuts: Cuts, sides: readonly (readonly number[])[] = [], servers = 5) {
  const viewSize = { width: 1020, height: 500, serverCount: servers, draggedPositions: new Map(), labeledServers: [] };
  const clusterLayout = layOutClusterView({ ...viewSize, cuts, sides });
  return { clusterLayout, faultGroups: groupFaults({ cuts, sides }, clusterLayout, size) };
}
const partitionCuts = bothWays([1, 3], [1, 4], [1, 5], [2, 3], [2, 4], [2, 5]);
const sides = [
  [1, 2],
  [3, 4, 5],
];

test('treats a partition as one fault, with its button on the band and clear of servers and text', () => {
  const { clusterLayout, faultGroups } = layOutFaults(partitionCuts, sides);
  const [{ buttonBox, ...faultGroup }] = faultGroups as [(typeof faultGroups)[number]];
  expect(faultGroups).toHaveLength(1);
  expect(faultGroup).toMatchObject({ kind: 'partition', isOnlyFault: true });
  expect(faultGroup.links).toHaveLength(6);
  const { partitionBand, occupiedBoxes, positions, ring } = clusterLayout;
  expect(segmentIntersectsBox(partitionBand!.a, partitionBand!.b, buttonBox)).toBe(true);
  expect(occupiedBoxes.some((box) => box !== clusterLayout.bandHealButton && boxesOverlap(box, buttonBox))).toBe(false);
  expect(Math.min(...positions.slice(1).map((p) => distanceToBox(p, buttonBox)))).toBeGreaterThan(
    ring.serverRadius * 1.4,
  );
});

test('treats a cut link within one side as separate from the partition', () => {
  const { faultGroups } = layOutFaults([...partitionCuts, ...bothWays([3, 4])], sides);
  expect(faultGroups.map(({ kind, isOnlyFault, links }) => [kind, isOnlyFault, links.length])).toEqual([
    ['partition', false, 6],
    ['link', false, 1],
  ]);
});

test('finds room for the button of any client link', () => {
  const view = {
    width: 650,
    height: 440,
    serverCount: 5,
    draggedPositions: new Map(),
    labeledServers: [],
    clientCount: 2,
  };
  const clusterLayout = layOutClusterView({ ...view, cuts: [], sides: [] });
  for (const server of [1, 2, 3, 4, 5]) {
    const network = { ...sampleState.network, cuts: [], sides: [], clients: [{}, { cutFrom: [server] }] };
    const faultGroups = groupFaults(network, clusterLayout, size, linkFaultArrows(network, clusterLayout));
    expect(faultGroups, `S${server}`).toMatchObject([{ kind: 'client' }]);
  }
});

test('treats a one-way cut in either direction as one fault', () => {
  for (const cut of [
    [2, 4],
    [4, 2],
  ] as const)
    expect(layOutFaults([cut]).faultGroups).toMatchObject([{ kind: 'link', isOnlyFault: true, links: [cut] }]);
});

test('keeps the buttons of several links apart, and omits them if too many links are cut', () => {
  const { faultGroups } = layOutFaults(bothWays([1, 3], [2, 5], [2, 4], [1, 4]));
  const boxes = faultGroups.map(({ buttonBox }) => buttonBox);
  expect(boxes.length).toBeGreaterThan(2);
  for (const [i, box] of boxes.entries())
    expect(boxes.slice(i + 1).filter((other) => boxesOverlap(box, other))).toEqual([]);
  const sevenCutLinks = bothWays([1, 2], [1, 3], [1, 4], [2, 3], [2, 4], [2, 5], [3, 5]);
  expect(layOutFaults(sevenCutLinks).faultGroups).toEqual([]);
});
