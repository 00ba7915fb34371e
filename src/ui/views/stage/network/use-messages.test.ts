import { expect, test } from 'vitest';
import { scene } from '../../../testing/scene.ts';
import { selectAnimatesRoles, selectStagePace } from './use-messages.ts';

// Returns how messages are drawn: clickable ('reachable'), as moving glyphs ('flights'), as plain lines ('lines'), or
// as lines without routine traffic ('votes'). `dials` holds the run's settings.
const paceAt = (speed: number, latency = 13_000) =>
  selectStagePace({
    ...scene,
    playing: true,
    speed,
    network: { ...scene.network, dials: { ...scene.network.dials, latency } },
  });

test('messages have glyphs only while they move slowly enough to follow', () => {
  expect([0.01, 0.1, 0.2, 0.5, 5, 50, 100].map((speed) => paceAt(speed))).toEqual([
    ...['reachable', 'reachable', 'flights', 'lines', 'lines', 'lines', 'votes'],
  ]);
  expect(paceAt(5, 500_000)).toBe('flights');
  expect(paceAt(21, 60_000_000)).toBe('lines');
});

test('messages are clickable and role changes are animated while paused, at any speed', () => {
  expect(selectStagePace({ ...scene, playing: false, speed: 100 })).toBe('reachable');
  expect(selectAnimatesRoles({ ...scene, playing: false, speed: 100 })).toBe(true);
  expect(selectAnimatesRoles({ ...scene, playing: true, speed: 5 })).toBe(false);
});
