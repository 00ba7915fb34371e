/** The core course shows nothing before it is taught, and never contradicts what the student has just done. */
import { expect, test } from 'vitest';
import { openBoard } from '#board/any-board.ts';
import type { BoardGame } from '#board/game.ts';
import { logTermsOf } from '#board/goals.ts';
import { nearMissOn } from '#board/testing/transcript.ts';
import { offeredMoves } from '#board/testing/boards.ts';
import { createRandomSource, pickRandom } from '#sim/random-runs/random-source.ts';
import type { World } from '#sim/index.ts';
import { QUIZ } from '../quiz/index.ts';
import { sentencesIn } from '../testing/general-statements.ts';
import { lessonBoards } from '../testing/boards.ts';
import { COURSE_ATTACKS } from './attacks.ts';
import { findConcepts } from './concepts.ts';
import { LESSON_PLANS, LESSONS, tour } from './index.ts';
import { coreCourseOf } from './sequences.ts';
import { slidesOf } from './slides.ts';
import { playLessonRuns } from './testing/lesson-runs.ts';

const { lessons } = coreCourseOf({ lessons: LESSONS, plans: LESSON_PLANS });
const BOARDS = new Map(lessonBoards());
const STEPS = lessons.flatMap((lesson, lessonIndex) =>
  lesson.steps.map((step, i) => ({
    lesson,
    step,
    name: `${lesson.id}/${step.id}`,
    number: `${lessonIndex + 1}.${i + 1}`,
    slides: slidesOf(lesson).filter((slide) => slide.step === i),
    introduces: [step.slide, step.question?.answerSlide].flatMap((content) => content?.introduces ?? []),
  })),
);
const indexOfIntroduction = (concept: string) =>
  STEPS.findIndex(({ introduces }) => introduces.some((each) => each === concept));
const untaughtIn = (text: string, index: number) =>
  findConcepts(text).filter((concept) => indexOfIntroduction(concept) > index);

/** Each mark in the pictures, with the flag that hides it and the concept that it stands for. */
const MARKS = [
  ['the numbers above the logs', 'hidesIndexes', 'index'],
  ['the brackets below the logs', 'hidesCommitLabels', 'committed'],
  ['the small circles, and the colors of terms', 'hidesTerms', 'term'],
] as const;

test('introductions.txt lists the step that introduces each term and mark (update it with -u)', async () => {
  const lines = STEPS.flatMap(({ number, name, introduces }, i) => {
    const concepts = introduces.filter((concept) => indexOfIntroduction(concept) === i);
    const marks = MARKS.filter(([, , concept]) => concepts.includes(concept)).map(([mark]) => mark);
    return concepts.length === 0 ? [] : `${number} ${name}: ${[concepts.join(', '), ...marks].join('; ')}\n`;
  });
  await expect(lines.join('')).toMatchFileSnapshot('introductions.txt');
});

test.each(MARKS)('the pictures hide %s until that step', (_, flag, concept) => {
  const firstShown = STEPS.findIndex(({ slides }) => slides.some(({ focus }) => !focus[flag]));
  expect(STEPS[firstShown]!.name).toBe(STEPS[indexOfIntroduction(concept)]!.name);
});

test('no text of a step uses a term that a later step introduces', () => {
  const uses = STEPS.flatMap(({ name, step: { text, question, task } }, i) => {
    const texts = [text, question?.text, question?.hint, question?.because, task?.instruction, task?.hint];
    const allText = [...texts, ...sentencesIn(question?.prompt), task?.because, task?.setback, task?.reason].join(' ');
    return untaughtIn(allText, i).map((concept) => `${name}: ${concept}`);
  });
  expect(uses).toEqual([]);
});

test('no review question, and none of its feedback, uses a term that a later lesson introduces', () => {
  const uses = lessons.flatMap((lesson) =>
    QUIZ.filter(({ id }) => lesson.quizItemIds.includes(id)).flatMap(({ id, variants: [first] }) => {
      const lastStep = STEPS.findLastIndex((step) => step.lesson === lesson);
      return untaughtIn(sentencesIn(first).join(' '), lastStep).map((concept) => `${id}: ${concept}`);
    }),
  );
  expect(uses).toEqual([]);
});

function randomMoves(game: BoardGame, count: number, random: ReturnType<typeof createRandomSource>): string[] {
  const moves: string[] = [];
  for (let options; moves.length < count && (options = offeredMoves(game, moves)).length > 0;)
    moves.push(pickRandom(options, random));
  return moves;
}

const EARLY_TASKS = STEPS.flatMap(({ name, lesson, step }, i) =>
  lesson.hides && step.task ? [[name, i] as const] : [],
);

test.each(EARLY_TASKS)('%s can’t wander into later ideas', { tags: ['slow'] }, (name, index) => {
  const setup = BOARDS.get(name)!;
  const [game, random] = [openBoard(setup), createRandomSource(1)];
  for (let walk = 0; walk < 25; walk++) {
    const moves = randomMoves(game, 6, random);
    for (const count of moves.keys()) {
      const position = game.play(moves.slice(0, count + 1));
      const text = `${position.describe(position.lastEvents)} ${nearMissOn(setup.board, position)}`;
      const roles = position.history.world.nodes.flatMap(({ status, server }) =>
        status === 'up' ? server.volatile.role.name : [],
      );
      expect([untaughtIn(text, index), roles.filter((role) => role !== 'follower').join()], moves.join(' ')).toEqual([
        [],
        expect.stringMatching(/^(leader)?$/),
      ]);
    }
  }
});

const stateOf = ({ nodes }: World) =>
  nodes.map(({ status, server }) => [status, server.volatile.role.name, logTermsOf(server)].join(' ')).join();

const TASKS_BEFORE_A_SLIDE = STEPS.flatMap(({ name, lesson, step }, i) =>
  step.task && STEPS[i + 1]?.lesson === lesson && !STEPS[i + 1]!.step.task ? [[name, i] as const] : [],
);

test.each(TASKS_BEFORE_A_SLIDE)(
  'however %s is solved, the next step shows that position or plainly another',
  { tags: ['slow'] },
  (name, index) => {
    const setup = BOARDS.get(name)!;
    const random = createRandomSource(1);
    const solutions = [0, 1, 1, 2, 2, 3].map((count) => {
      const game = openBoard(setup);
      const moves = randomMoves(game, count, random);
      return game.play(moves).isSolved ? moves : game.solve(moves);
    });
    const { lesson, slides } = STEPS[index + 1]!;
    const { runName, marker, runChangeNotice } = slides[0]!;
    const shownState = stateOf(playLessonRuns(lesson).get(runName)!.worldAt(marker));
    for (const solution of solutions) {
      const { isSolved, history } = openBoard(setup).play(solution);
      expect(isSolved).toBe(true);
      if (stateOf(history.world) === shownState) continue;
      expect(runChangeNotice, solution.join(' ')).not.toBe('');
    }
  },
);

test('each step of the tour starts where the previous one’s solution ends', () => {
  const stateAfter = (step: number, moves: readonly string[] = []) => {
    const { world } = openBoard(BOARDS.get(`tour/${tour.steps[step]!.id}`)!).play(moves).history;
    return [stateOf(world), world.cutLinks];
  };
  for (const [i, { task }] of tour.steps.slice(1).entries())
    expect(stateAfter(i + 1, task!.startingMoves)).toEqual(stateAfter(i, tour.steps[i]!.task!.board.solution));
});

test('each attack of the recap is a task of the course', () => {
  const tasks = STEPS.filter(({ step }) => step.task).map(({ name }) => name);
  expect(tasks).toEqual(expect.arrayContaining(COURSE_ATTACKS.map(({ lessonId, stepId }) => `${lessonId}/${stepId}`)));
});
