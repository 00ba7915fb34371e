import { expect, test } from 'vitest';
import { scene } from '../../../testing/scene.ts';
import { selectAnimatesRoles, selectStagePace } from './use-messages.ts';

const at = (speed: number, latency = 13_000) =>
  selectStagePace({
    ...scene,
    playing: true,
    speed,
    network: { ...scene.network, dials: { ...scene.network.dials, latency } },
  });

test('messages have glyphs as long as the eye can follow a flight', () => {
  expect([0.01, 0.1, 0.2, 0.5, 5, 50, 100].map((speed) => at(speed))).toEqual([
    ...['reachable', 'reachable', 'flights', 'lines', 'lines', 'lines', 'votes'],
  ]);
  expect(at(5, 500_000)).toBe('flights');
  expect(at(21, 60_000_000)).toBe('lines');
});

test('a paused stage shows everything', () => {
  expect(selectStagePace({ ...scene, playing: false, speed: 100 })).toBe('reachable');
  expect(selectAnimatesRoles({ ...scene, playing: false, speed: 100 })).toBe(true);
  expect(selectAnimatesRoles({ ...scene, playing: true, speed: 5 })).toBe(false);
});
