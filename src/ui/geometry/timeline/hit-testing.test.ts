import { expect, test } from 'vitest';
import type { TimelineMessage } from '../../../history/index.ts';
import { timelineMessageAt } from './hit-testing.ts';

const message = (id: number, changes: Partial<TimelineMessage> = {}): TimelineMessage => ({
  id,
  from: 1,
  to: 2,
  sentAt: 0,
  endAt: 100,
  kind: 'appendEntries',
  term: 1,
  entryCount: 0,
  end: 'arrived',
  sendEventId: 10,
  endEventId: 20,
  ...changes,
});
const rowY = (server: number) => (server <= 3 ? server * 40 : undefined);
const hitAt = (messages: readonly TimelineMessage[], x: number, y: number, scale = 1) =>
  timelineMessageAt(messages, { x, y }, (time) => time * scale, rowY, scale);

test('finds the nearest message within reach, and the position along it', () => {
  const messages = [message(1), message(2, { sentAt: 30, endAt: 130 })];
  expect(hitAt(messages, 10, 44)).toMatchObject({ message: { id: 1 } });
  expect(hitAt(messages, 121, 76)).toMatchObject({ message: { id: 2 } });
  expect(hitAt(messages, 121, 76)!.fraction).toBeGreaterThan(0.8);
  expect(hitAt(messages, 200, 60)).toBeNull();
});

test('ignores held messages and messages to hidden rows', () =>
  expect(hitAt([message(1, { to: 9 }), message(2, { endAt: Infinity })], 10, 44)).toBeNull());

test('ignores heartbeats that are collapsed into ticks', () => {
  const rounds = [0, 100, 200, 300].map((sentAt, i) => message(i, { kind: 'heartbeat', sentAt, endAt: sentAt + 50 }));
  expect(hitAt(rounds, 25, 60)).not.toBeNull();
  expect(hitAt(rounds, 0.25, 60, 0.01)).toBeNull();
});
