import { expect, test } from 'vitest';
import { advance, createBranches, createHistory, issueCommand } from '#history/index.ts';
import { seekTime } from '#history/record/navigation.ts';
import { runWith } from '#sim/testing/fixtures.ts';
import { MS } from '#sim/util/time.ts';
import type { StorySoFar } from '../protocol.ts';
import { createSession } from '../session/session.ts';
import { createMethodContext } from './context.ts';
import { createStorySoFarMethods } from './story-so-far.ts';

/** After the election, a follower crashes or restarts 40 times, every half second. */
function openRun(millisecondsPerLook: number) {
  const history = createHistory(runWith({}, 3, 1));
  for (let i = 1; i <= 40; i++) {
    advance(history, i * 500 * MS);
    issueCommand(history, i % 2 === 1 ? 'crash' : 'restart', { server: 3 });
  }
  let now = 0;
  const context = createMethodContext(() => (now += millisecondsPerLook), {});
  context.session = createSession(createBranches(history));
  const { getStorySoFar } = createStorySoFarMethods(context);
  return { history, list: (includesLater = true) => getStorySoFar({ includesLater }) };
}

test('lists the points around the present, and later ones only if asked', () => {
  const { history, list } = openRun(0);
  expect(list()).toMatchObject({ omittedCount: 11, points: { length: 30 } });
  seekTime(history, 600 * MS);
  expect((list(false) as StorySoFar).points.map(({ heading }) => heading)).toEqual([
    'S1 wins the election',
    'S3 crashes',
  ]);
  expect(list()).toMatchObject({ omittedCount: 0, points: { length: 12 } });
});

test('a worker that is always out of time reaches the same list over several requests', () => {
  const { list } = openRun(1000);
  const replies = Array.from({ length: 40 }, () => list());
  expect(replies[0]).toBe('unfinished');
  expect(replies.at(-1)).toEqual(openRun(0).list());
});
