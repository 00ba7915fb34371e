/**
 * Checks that apply to every board, so a new task or level is tested as soon as it is added.
 * @module-tag slow
 */
import * as fc from 'fast-check';
import { afterAll, describe, expect, test } from 'vitest';
import { openBoard } from '#board/any-board.ts';
import { type BoardGame, findViolation, historyAtStart } from '#board/game.ts';
import { RUNNING_GOALS } from '#board/goals.ts';
import { describeObstacle } from '#board/feedback/obstacle.ts';
import { remedyOf } from '#board/feedback/remedy.ts';
import { offeredMoves, openCachedBoard, resultOf, splitMoves } from '#board/testing/boards.ts';
import { createPlainSearch } from '#board/testing/plain-search.ts';
import { formatBoardTranscript, nearMissOn } from '#board/testing/transcript.ts';
import type { MoveId, StepwiseBoard } from '#board/types.ts';
import { sampleOf, scaledCaseCount } from '#dev/testing/cases.ts';
import { hasChangedSinceRelease } from '#dev/testing/release/digests.ts';
import { getRuleNecessity } from '#model-checker/index.ts';
import { advanceTo, forkWorld } from '#sim/index.ts';
import { messagesInFlight } from '#sim/network/network.ts';
import { createRandomSource, pickRandom } from '#sim/random-runs/random-source.ts';
import { LEVELS } from './break-it/levels.ts';
import { COURSE_TASKS } from './lessons/attacks.ts';
import { LESSONS } from './lessons/index.ts';
import { lessonBoards, levelBoards } from './testing/boards.ts';
import { findFalseClaims } from './testing/feedback-claims.ts';
import { NEAR_MISSES } from './testing/near-misses.ts';

const SECOND = 1_000_000;
const BOARDS = new Map([...lessonBoards(), ...levelBoards()]);

/** The boards that also get the searches and the random moves. */
const SWEPT_BOARDS = sampleOf([...BOARDS.keys()], {
  isRequired(name) {
    const [lessonId, stepId] = name.split('/');
    return hasChangedSinceRelease(lessonId === 'break-it' ? `level/${stepId}` : `lesson/${lessonId}`);
  },
});

describe.each([...BOARDS])('%s', (name, setup) => {
  const { board } = setup;
  const { solution } = board;
  const nearMisses = NEAR_MISSES[name]?.map(splitMoves) ?? [];
  const isSwept = SWEPT_BOARDS.includes(name);
  let cachedGame: BoardGame | undefined;
  const sharedGame = () => (cachedGame ??= openCachedBoard(setup));
  afterAll(() => (cachedGame = undefined));

  function expectSolution(game: BoardGame, moves: readonly string[]) {
    moves.forEach((move, i) => expect(offeredMoves(game, moves.slice(0, i)), moves.join()).toContain(move));
    expect(game.play(moves).isSolved, moves.join()).toBe(true);
    if (remedyOf(board) === undefined) return;
    const { effectCount, effectResults, sharedCount, endCount } = game.planReplay(moves);
    if (board.kind === 'steps') return expect(game.play(moves, true).isSolved, moves.join()).toBe(false);
    expect(effectResults[1], moves.join()).not.toBe(effectResults[0]);
    expect([effectCount <= sharedCount, sharedCount <= endCount], moves.join()).toEqual([true, true]);
    const violationAfter = (count: number, isRuleOn: boolean) =>
      findViolation(board, game.play(moves.slice(0, count), isRuleOn).history.world);
    expect(violationAfter(endCount, false), moves.join()).toBeDefined();
    expect(violationAfter(sharedCount, true), moves.join()).toBeUndefined();
  }

  test('is solved by its solution, and any rule that is off makes a visible difference', () => {
    expectSolution(sharedGame(), solution);
  });

  test.runIf(board.kind === 'stepwise')('continues as a run that has exactly its waiting messages', () => {
    const [game, random] = [sharedGame(), createRandomSource(1)];
    const namesOf = (messages: readonly { from: number; to: number; type: string }[]) =>
      // A request that equals the delayed one on its link is not sent a second time.
      new Set(messages.map(({ from, to, type }) => `${type} ${from}-${to}`));
    for (let sample = 0; sample < scaledCaseCount(2); sample++) {
      const moves = solution.slice(0, random(solution.length));
      const options = offeredMoves(game, moves);
      if (sample % 2 === 1) moves.push(pickRandom(options, random));
      const [{ waitingMessages, isSolved }, { run, end }] = [game.play(moves), game.toRun(moves)];
      const inFlight = messagesInFlight(historyAtStart({ run, start: end }).world);
      expect(namesOf(inFlight.map((each) => ({ ...each, type: each.body.type }))), moves.join()).toEqual(
        namesOf(isSolved ? [] : waitingMessages.map((each) => ({ ...each, type: each.message.type }))),
      );
    }
  });

  test.runIf(board.kind === 'steps' && board.preventedBy !== undefined)(
    'its mechanism prevents the variations of its solution too',
    { tags: ['slow'] },
    () => {
      const [game, random] = [openBoard(setup), createRandomSource(1)];
      // Each variation has one more move, or another in place of one.
      const variations = solution.flatMap((_, i) => {
        const options = offeredMoves(game, solution.slice(0, i));
        return Array.from({ length: 20 / solution.length }, (_, n) =>
          solution.toSpliced(i, n % 2, pickRandom(options, random)),
        );
      });
      const solutions = variations.filter((moves) => game.check(moves).isSolved && moves.join() !== solution.join());
      expect(solutions).not.toEqual([]);
      expect(solutions.filter((moves) => game.play(moves, true).isSolved)).toEqual([]);
    },
  );

  test('offers no verb twice for one target, so that each key of a card has one meaning', () => {
    const game = sharedGame();
    for (const count of solution.keys()) {
      const { options } = game.play(solution.slice(0, count));
      const verbs = options.flatMap(({ target, verb }) => (verb ? JSON.stringify([target, verb]) : []));
      expect(verbs).toEqual([...new Set(verbs)]);
    }
  });

  // Any write succeeds in this step of the tour, which only shows the control.
  const canBeMissed = name !== 'tour/write';

  test.runIf(canBeMissed)('is not solved by its near misses', () => {
    expect(nearMisses).not.toEqual([]);
    const game = sharedGame();
    for (const moves of nearMisses) {
      const position = game.play(moves);
      expect([position.moves.length, position.isSolved], moves.join(' ')).toEqual([moves.length, false]);
    }
  });

  test('matches its golden transcript', async () => {
    await expect(formatBoardTranscript(board, sharedGame(), nearMisses)).toMatchFileSnapshot(`golden/${name}.txt`);
  });

  // The tests of random steps read the sentences of a board of steps.
  test.runIf(isSwept && board.kind !== 'steps')(
    'tells the truth after any two moves, and after any move away from its solution or its near misses',
    { tags: ['slow'] },
    () => {
      const game = openBoard(setup);
      const prefixes = [solution, ...nearMisses].flatMap((moves) => moves.map((_, i) => moves.slice(0, i).join(' ')));
      const falseClaims = [...new Set([...prefixes, ...offeredMoves(game, [])])].map(splitMoves).flatMap((start) =>
        offeredMoves(game, start).flatMap((move) => {
          const position = game.play([...start, move]);
          const texts = [position.describe(position.lastEvents), nearMissOn(board, position)];
          if (board.kind === 'stepwise' && !board.isScored) texts.push(describeObstacle(board, position));
          const claims = texts.flatMap((text) => findFalseClaims(text, board, position));
          return claims.map((claim) => `${[...start, move].join(' ')}: ${claim}`);
        }),
      );
      expect(falseClaims).toEqual([]);
    },
  );

  test('is not solved by waiting, or by whichever move comes first', () => {
    const game = sharedGame();
    expect(offeredMoves(game, []).some((move) => !game.play([move]).isSolved)).toBe(canBeMissed);
    const start = game.play([]).history.world;
    const after = forkWorld(start);
    for (let second = 0; second < 10; second++) {
      const before = forkWorld(after);
      advanceTo(after, after.now + SECOND);
      const hasProgress =
        board.kind === 'running' ? RUNNING_GOALS[board.goal]({ before, after }) : after.events > start.events;
      expect(hasProgress).toBe(false);
    }
  });

  test.runIf(isSwept)('its hints lead to the goal after random moves', { tags: ['slow'] }, async () => {
    const game = openBoard(setup);
    for (const picks of await fc.sample(fc.array(fc.nat(), { minLength: 1, maxLength: 6 }), {
      seed: 1,
      numRuns: scaledCaseCount(4),
    })) {
      const moves: string[] = [];
      for (const pick of picks) {
        const options = offeredMoves(game, moves).filter((move) => !game.check([...moves, move]).isSolved);
        if (options.length > 0) moves.push(options[pick % options.length]!);
      }
      // The student goes back if the hint says so, and then asks again after each move.
      let hinted = game.solve(moves);
      if (game.isDeadEnd(moves)) expect(hinted.slice(0, moves.length)).not.toEqual(moves);
      moves.length = hinted.findIndex((move, i) => move !== moves[i]);
      while (!game.check(moves).isSolved) {
        hinted = game.solve(moves);
        expect(hinted.slice(0, moves.length)).toEqual(moves);
        expect(hinted.length).toBeGreaterThan(moves.length);
        moves.push(hinted[moves.length]!);
      }
      expectSolution(game, moves);
    }
  });

  // A board of steps claims no dead end, and its hints need not be the shortest.
  test.runIf(isSwept && board.kind !== 'steps')(
    'its hints and dead ends agree with a search without reductions',
    { tags: ['slow'] },
    () => {
      const countMovesToGoal = createPlainSearch(setup);
      const random = createRandomSource(1);
      let verdictCount = 0;
      // The first sample is the position before the solution's last move, so that even a large board gets a verdict.
      for (let sample = 0; sample <= scaledCaseCount(2); sample++) {
        // A game remembers its hints, and would continue them instead of searching.
        const game = openBoard(setup);
        const moves: MoveId[] = solution.slice(0, sample === 0 ? -1 : random(solution.length - 1));
        for (let detours = sample === 0 ? 0 : 1 + random(2); detours > 0; detours--) {
          const options = offeredMoves(game, moves);
          if (options.length > 0) moves.push(pickRandom(options, random));
        }
        const distance = game.play(moves).isSolved ? null : countMovesToGoal(moves);
        if (distance === null) continue;
        verdictCount++;
        const label = moves.join(' ');
        if (board.kind === 'stepwise')
          expect(game.isDeadEnd(moves), label).toBe(distance === Infinity && !board.isScored);
        if (distance === Infinity) continue;
        const hinted = game.solve(moves);
        expect([hinted.slice(0, moves.length), game.play(hinted).isSolved], label).toEqual([moves, true]);
        expect(offeredMoves(game, moves), label).toContain(hinted[moves.length]);
        // Far from the goal, a hint may follow the board's own solution instead of the shortest one.
        if (distance <= 6 && hinted !== solution) expect(hinted.length - moves.length, label).toBe(distance);
      }
      expect(verdictCount).toBeGreaterThan(0);
    },
  );
});

test('every near miss belongs to a board', () => {
  expect([...BOARDS.keys()]).toEqual(expect.arrayContaining(Object.keys(NEAR_MISSES)));
});

test.each([
  // S5 doesn't need S2, and is not interchangeable with S3 and S4.
  ['figure-8-rule/rival-entry', 'timeout-2 timeout-2', 5],
  ['figure-8-rule/rival-entry', 'timeout-2 timeout-2 timeout-5', 4],
  ['figure-8-rule/rival-entry', 'timeout-3 deliver-3-5', 4],
  // S2 doesn't need the votes of S1, S4 and S5.
  ['figure-7/six-logs', 'timeout-1 deliver-1-4', 4],
  ['figure-7/six-logs', 'timeout-5 timeout-2 deliver-2-3', 2],
])('%s can still be solved after %s, in %i moves', { tags: ['slow'] }, (name, text, distance) => {
  const [game, moves] = [openBoard(BOARDS.get(name)!), splitMoves(text)];
  expect(game.isDeadEnd(moves)).toBe(false);
  const hinted = game.solve(moves);
  expect([hinted.slice(0, moves.length), hinted.length - moves.length]).toEqual([moves, distance]);
});

test.each([
  ['figure-7/six-logs', 'timeout-3'],
  ['figure-7/six-logs', 'timeout-1 deliver-1-6'],
  // S2 denies its vote, but is then in the last term and can't time out.
  ['figure-7/six-logs', 'timeout-6 deliver-6-2'],
  ['figure-7/six-logs', 'timeout-1 deliver-1-2 deliver-1-3 deliver-1-6'],
  // This proof needs the most states of any task.
  ['log-matching/build-logs', 'deliver-1-3'],
  ['log-matching/build-logs', 'deliver-1-2'],
  ['figure-7/six-logs', 'timeout-6'],
])('%s is at a dead end after %s', { tags: ['slow'] }, (name, moves) => {
  expect(openBoard(BOARDS.get(name)!).isDeadEnd(splitMoves(moves))).toBe(true);
});

test('a result mentions a heartbeat that changes nothing', () => {
  const setup = BOARDS.get('one-leader-per-term/followers')!;
  expect(resultOf(openBoard(setup), 'timeout-1 deliver-1-2 deliver-1-2')).toMatch(/receives a heartbeat from S1\.$/);
});

test('a result says when a new leader steps down again', () => {
  const setup = BOARDS.get('safety-and-liveness/slow-network')!;
  const board = { ...setup.board, settings: { latency: [120] } };
  expect(resultOf(openBoard({ ...setup, board }), 'crash-1 restart-1 crash-1 latency-120')).toMatch(
    /S3 is elected leader\..* S3 sees a higher term and steps down\./,
  );
});

test('the replay stops at a heartbeat that the consistency check rejects', () => {
  const game = openBoard(BOARDS.get('log-matching/property')!);
  expect(game.planReplay(['timeout-2', 'deliver-2-3', 'deliver-2-1', 'write-2', 'deliver-2-1']).effectCount).toBe(3);
});

test.each([
  ['lost-promises/vote-lost', 3, 5, 5],
  ['lost-promises/entry-lost', 1, 4, 4],
  // S3 is not elected, so it can't take the write of move 3.
  ['the-whole-log/lose-a-write', 2, 2, 2],
])('the replay of %s goes on until the attack has failed', (name, effectCount, sharedCount, endCount) => {
  const setup = BOARDS.get(name)!;
  const game = openBoard(setup);
  expect(game.planReplay(setup.board.solution)).toMatchObject({ effectCount, sharedCount, endCount });
  expect(resultOf(game, setup.board.solution.slice(0, sharedCount).join(' '), true)).toContain('denies S3 a vote');
});

test('a result tells of a leader’s candidacy only after it has stepped down', () => {
  const result = resultOf(openBoard(BOARDS.get('safety-and-liveness/slow-network')!), 'crash-1 latency-170');
  expect(result).toMatch(/steps down\..* to become leader/);
});

test('no moves achieve what an impossible task asks for', { tags: ['slow'] }, () => {
  const tasks = LESSONS.flatMap(({ id, steps }) =>
    steps.flatMap((step) => step.task?.impossibleGoals?.map((goal) => ({ name: `${id}/${step.id}`, goal })) ?? []),
  );
  expect(tasks).toHaveLength(3);
  for (const { name, goal } of tasks) {
    const setup = BOARDS.get(name)!;
    const board = { ...(setup.board as StepwiseBoard), goal, solution: ['none'] };
    const firstMoves = offeredMoves(openBoard(setup), []);
    const provesDeadEnds = (disabled: Partial<StepwiseBoard>) =>
      firstMoves.every((move) => openBoard({ ...setup, board: { ...board, ...disabled } }).isDeadEnd([move]));
    expect([provesDeadEnds({}), provesDeadEnds({ disabledRule: 'votesForAnyLog' })], name).toEqual([true, false]);
  }
});

test('a dead end is pointed out, unless hints count toward a score', () => {
  const [, level] = levelBoards()[0]!;
  const task = { ...level, board: { ...level.board, isScored: false } };
  const moves = ['timeout-1', 'deliver-1-2', 'deliver-1-3'];
  expect(openBoard(task).isDeadEnd(moves.slice(0, 2))).toBe(false);
  expect([task, level].map((setup) => openBoard(setup).isDeadEnd(moves))).toEqual([true, false]);
});

test('a level’s par is the length of the model checker’s shortest run', () => {
  for (const { rule, solution } of LEVELS) expect(getRuleNecessity(rule)).toMatchObject({ steps: solution.length });
});

test('a lesson’s board takes at most eight moves, and has a picture and its explanations', () => {
  for (const { id, task, slide } of LESSONS.flatMap(({ steps }) => steps)) {
    if (task === undefined) continue;
    expect(task.board.solution.length, id).toBeLessThanOrEqual(8);
    expect([slide, task.because], id).not.toContain(undefined);
    expect(['rule' in task, 'reason' in task], id).toEqual(Array(2).fill(remedyOf(task.board) !== undefined));
  }
});

test('a level is seen in the course only through a task that turns off its rule', () => {
  for (const { lessonId, stepId, fault } of COURSE_TASKS)
    expect(remedyOf(BOARDS.get(`${lessonId}/${stepId}`)!.board)).toBe(fault);
});

test('the levels that lessons offer exist', () => {
  const offeredRules = LESSONS.flatMap(({ breakItLevel }) => breakItLevel ?? []);
  expect(offeredRules).not.toEqual([]);
  expect(LEVELS.map(({ rule }) => rule)).toEqual(expect.arrayContaining(offeredRules));
});
