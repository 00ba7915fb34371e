/** @module-tag slow */
import { cross } from 'd3';
import { expect, test } from 'vitest';
import { type Box, boxesOverlap, distance, segmentDistanceToBox, segmentIntersectsBox } from '#ui/geometry/plane.ts';
import { messageLabelBox } from '../geometry/message-labels.ts';
import { type MessageRoute, pointOnRoute, routeSegments } from '../geometry/routes.ts';
import { layOutClusterView } from './cluster-layout.ts';
import { routeBetween } from './message-routes.ts';
import { layOutPausedMessages } from './paused-messages.ts';

const IDS = [1, 2, 3, 4, 5];
const LABEL_WIDTH = 80;

const layOutFiveServers = (width: number, height: number) =>
  layOutClusterView({
    width,
    height,
    serverCount: 5,
    cuts: [],
    sides: [],
    draggedPositions: new Map(),
    labeledServers: IDS,
    showsDetails: true,
    toolbar: 'none',
  });

test.each([
  [390, 240],
  [460, 300],
  [490, 320],
  [596, 400],
])('no label covers a role or a tally in a view of %i × %i', (width, height) => {
  const layout = layOutFiveServers(width, height);
  const boxes = cross(IDS, IDS).flatMap(([from, to]) => {
    if (from === to) return [];
    const route = routeBetween({ from, to, fate: 'arrive', duplicate: false }, layout)!;
    const reply = {
      id: 1,
      lane: '',
      sharedLabelGroup: '',
      route,
      routeDistance: route.length / 2,
      labelWidth: LABEL_WIDTH,
    };
    const request = { kind: 'requestVote', from: to, to: from, term: 1, isLost: false } as const;
    const { labels, arrow } = layOutPausedMessages([reply], request, layout);
    const label = labels.get(reply.id);
    return [
      arrow!.label?.box ?? [],
      label ? messageLabelBox(pointOnRoute(route, label.minDistance), label, LABEL_WIDTH) : [],
    ].flat();
  });
  const slots = [...layout.labelSlots, ...layout.voteSlots];
  expect(boxes.length).toBeGreaterThanOrEqual(20);
  expect(boxes.filter((box) => slots.some((slot) => boxesOverlap(box, slot)))).toEqual([]);
});

test('on a laptop, a reply that has just left keeps its label beside the request’s arrow', () => {
  const layout = layOutClusterView({
    width: 596,
    height: 420,
    serverCount: 5,
    cuts: [],
    sides: [],
    draggedPositions: new Map(),
    labeledServers: IDS,
    toolbar: 'none',
  });
  const unlabeled = cross(IDS, IDS).filter(([from, to]) => {
    if (from === to) return false;
    const route = routeBetween({ from, to, fate: 'arrive', duplicate: false }, layout)!;
    const reply = { id: 1, lane: '', sharedLabelGroup: '', route, routeDistance: 0, labelWidth: LABEL_WIDTH };
    const request = { kind: 'requestVote', from: to, to: from, term: 1, isLost: false } as const;
    return (
      layOutPausedMessages([reply], request, layout).labels.size <
      layOutPausedMessages([reply], undefined, layout).labels.size
    );
  });
  expect(unlabeled).toEqual([]);
});

/** Lays out a request between each pair of servers, with its reply on the way back. */
function requestsWithReplies(width: number, height: number) {
  const layout = layOutFiveServers(width, height);
  const pairs = cross(IDS, IDS).filter(([from, to]) => from !== to);
  return pairs.map(([from, to]) => {
    const route = routeBetween({ from, to, fate: 'arrive', duplicate: false }, layout)!;
    const reply = { id: 1, lane: '', sharedLabelGroup: '', route, routeDistance: 0, labelWidth: LABEL_WIDTH };
    const request = { kind: 'requestVote', from: to, to: from, term: 1, isLost: false } as const;
    return { layout, reply, arrow: layOutPausedMessages([reply], request, layout).arrow! };
  });
}

test('an arrow’s label is never closer to the reply than to the arrow', () => {
  const labeled = [460, 490, 596]
    .flatMap((width) => requestsWithReplies(width, 320))
    .filter(({ arrow }) => arrow.label);
  const gap = (route: MessageRoute, box: Box) =>
    segmentDistanceToBox(route.from, pointOnRoute(route, route.length), box);
  expect(labeled.length).toBeGreaterThanOrEqual(20);
  expect(
    labeled.filter(({ reply, arrow: { route, label } }) => gap(reply.route, label!.box) < gap(route, label!.box)),
  ).toEqual([]);
});

test('no message’s label covers the arrow’s label', () => {
  const layout = layOutFiveServers(596, 400);
  const request = { kind: 'requestVote', from: 1, to: 3, term: 1, isLost: false } as const;
  const overlaps = cross(IDS, IDS).flatMap(([from, to]) => {
    if (from === to) return [];
    const route = routeBetween({ from, to, fate: 'arrive', duplicate: false }, layout)!;
    const routeDistance = route.length / 2;
    const message = { id: 1, lane: '', sharedLabelGroup: '', route, routeDistance, labelWidth: LABEL_WIDTH };
    const { labels, arrow } = layOutPausedMessages([message], request, layout);
    const label = labels.get(message.id);
    if (!label || !arrow!.label) return [];
    return boxesOverlap(messageLabelBox(pointOnRoute(route, label.minDistance), label, LABEL_WIDTH), arrow!.label.box);
  });
  expect(overlaps.length).toBeGreaterThanOrEqual(10);
  expect(overlaps).not.toContain(true);
});

test('on a phone, an arrow changes its lane only to pass a label', () => {
  const arrows = [360, 390, 420].flatMap((height) => requestsWithReplies(390, height));
  const counts = arrows.flatMap(({ layout, arrow: { message, route } }) => {
    const outerRoute = routeBetween({ ...message, fate: 'arrive', duplicate: true }, layout)!;
    const slots = [...layout.labelSlots, ...layout.voteSlots];
    const crossedCount = (route: MessageRoute) =>
      slots.filter((slot) => segmentIntersectsBox(route.from, pointOnRoute(route, route.length), slot, 5)).length;
    return distance(route.from, outerRoute.from) > 0 ? crossedCount(outerRoute) - crossedCount(route) : [];
  });
  expect(counts.length).toBeGreaterThan(0);
  expect(Math.min(...counts)).toBeGreaterThan(0);
});

test('in a low view, a label that names the receiver never covers its arrow', () => {
  const layout = layOutFiveServers(390, 180);
  const covered = cross(IDS, IDS).filter(([from, to]) => {
    if (from === to) return false;
    const { arrow } = layOutPausedMessages([], { kind: 'requestVote', from, to, term: 1, isLost: false }, layout);
    const { label, route } = arrow!;
    return (
      label?.text.includes(`S${to}`) && routeSegments(route).some(({ a, b }) => segmentIntersectsBox(a, b, label.box))
    );
  });
  expect(covered).toEqual([]);
});
