import { range } from 'd3';
import { describe, expect, test } from 'vitest';
import { distance, distanceToSegment, segmentMeetsBox } from '../../../geometry/plane.ts';
import { routeSegments, pointOnRoute } from '../../../geometry/stage/routes.ts';
import { arrangeStage, serverClearance } from './arrangement.ts';
import { routeBetween } from './message-routes.ts';

const HEALTHY_CLUSTER = {
  size: 5,
  cuts: [],
  sides: [],
  draggedPositions: new Map(),
  labeledServers: [],
  numbersClients: true,
};
const DELIVERED_MESSAGE = { fate: 'arrive', duplicate: false } as const;
const stages = {
  'a desktop': { width: 1020, height: 454 },
  'a small laptop': { width: 946, height: 473 },
  'a projector': { width: 960, height: 270, presentation: true },
  'a phone': { width: 390, height: 336 },
};

describe.each(Object.entries(stages))('on %s', (_, stage) => {
  test.each([2, 5, 20])('the routes of %i clients end at the target server and cross no other server', (clients) => {
    const arrangement = arrangeStage({ ...HEALTHY_CLUSTER, ...stage, clients });
    const { positions, ring } = arrangement;
    for (const client of range(1, clients + 1))
      for (const to of range(1, 6)) {
        // `from: 0` means that a client sent the message.
        const route = routeBetween({ ...DELIVERED_MESSAGE, from: 0, to, client }, arrangement)!;
        expect(distance(pointOnRoute(route, route.length), positions[to]!)).toBeCloseTo(
          serverClearance(arrangement, to),
        );
        const crossedServers = range(1, 6).filter((id) =>
          routeSegments(route).some(({ a, b }) => distanceToSegment(positions[id]!, a, b) < ring.radius),
        );
        expect(crossedServers, `C${client} to S${to}`).toEqual([]);
      }
  });
});

test('an unobstructed route is straight, and a response or a lost message follows the same curve as the request', () => {
  const arrangement = arrangeStage({ ...HEALTHY_CLUSTER, ...stages['a desktop'], clients: 5 });
  const request = { ...DELIVERED_MESSAGE, from: 0, to: 5, client: 2 };
  // Only a curved route has a `bow`.
  expect(routeBetween({ ...request, to: 2 }, arrangement)!.bow).toBeUndefined();
  const requestRoute = routeBetween(request, arrangement)!;
  const responseRoute = routeBetween({ ...request, from: 5, to: 0 }, arrangement)!;
  const lostRoute = routeBetween({ ...request, fate: 'lose' }, arrangement)!;
  expect(requestRoute.bow).toBeDefined();
  expect(
    distance(pointOnRoute(requestRoute, 100), pointOnRoute(responseRoute, responseRoute.length - 100)),
  ).toBeCloseTo(0);
  expect(pointOnRoute(lostRoute, lostRoute.length)).toEqual(pointOnRoute(requestRoute, requestRoute.length / 2));
});

test('the routes from the second column of clients pass between the clients in the first', () => {
  const { clients } = arrangeStage({ ...HEALTHY_CLUSTER, ...stages['a small laptop'], clients: 20 });
  const secondColumn = clients.filter(({ port, token }) => port!.x < token.left);
  expect(secondColumn).toHaveLength(10);
  for (const { id, port, token } of secondColumn) {
    const touchedClients = clients.filter((other) =>
      segmentMeetsBox(port!, { ...port!, x: token.left + 1 }, other.token, 2),
    );
    expect(touchedClients.map((other) => other.id)).toEqual([id]);
  }
});
