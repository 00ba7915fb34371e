import { expect, test } from 'vitest';
import { remedyOf } from '#board/feedback/remedy.ts';
import { type Lesson, LESSONS } from '#content/lessons/index.ts';
import { slidesOf } from '#content/lessons/slides.ts';
import { sweptLessons } from '#dev/testing/release/swept-content.ts';
import { pollsOf } from '../poll/instructor/polls.ts';
import { selectQuestion } from '../poll/instructor/state.ts';
import { countVotesByRound } from '../poll/instructor/rounds.ts';
import { hasReplayEnded, isAnimating } from '../board/session.ts';
import { currentLessonPosition, TEST_LESSON } from '../testing/lessons.ts';
import { countedHands, presentTestLesson, pressClicker, settle, shownSlide } from '../testing/presentation.ts';
import { startTestStore, type TestStore } from '../testing/test-store.ts';
import { buildSpeakerNotes } from './speaker-notes.ts';

const QUESTION_STEP = 'two-writes';
const phaseOf = (testStore: TestStore) => currentLessonPosition(testStore).phase;

/** Goes to the end and back with only the clicker. No animation frame runs, so every animation must be skipped. */
async function expectEveryPressToWork(testStore: TestStore, lesson: Lesson): Promise<void> {
  const slides = slidesOf(lesson);
  // A task changes the run, so the slides after it have no fixed moment.
  const atMoment = lesson.steps.some(({ task }) => task) ? {} : { isAtMoment: true };
  for (let index = 0; index < slides.length; index++) {
    expect(shownSlide(testStore), `${lesson.id}, forward`).toMatchObject({ index, ...atMoment });
    // On a board, Next first starts and finishes each move of the solution, and then the replay with the rule on.
    const session = testStore.state().lesson!.board;
    for (const moveCount of session?.setup.board.solution.map((_, i) => i + 1) ?? []) {
      await pressClicker(testStore, '>');
      if (isAnimating(session!.store.getState())) await pressClicker(testStore, '>');
      expect(session!.store.getState().moves, lesson.id).toHaveLength(moveCount);
      expect([isAnimating(session!.store.getState()), shownSlide(testStore).index]).toEqual([false, index]);
    }
    if (session && remedyOf(session.setup.board)) {
      await pressClicker(testStore, '>');
      if (!hasReplayEnded(session.store.getState())) await pressClicker(testStore, '>');
      expect(hasReplayEnded(session.store.getState()), lesson.id).toBe(true);
    }
    await pressClicker(testStore, '>');
    if (testStore.state().playing) await pressClicker(testStore, '>');
  }
  expect(phaseOf(testStore)).toBe('ended');
  for (let index = slides.length - 1; index >= 0; index--) {
    await pressClicker(testStore, '<');
    expect(shownSlide(testStore), `${lesson.id}, backward`).toEqual({ index, isAtMoment: true });
  }
}

test('Next and Previous visit each slide once, and Next skips an animation', async () => {
  await expectEveryPressToWork(await presentTestLesson(), TEST_LESSON);
});

test('the clicker visits each slide of the lessons', { tags: ['slow'] }, async () => {
  const testStore = await presentTestLesson();
  for (const lesson of sweptLessons({ offset: 3 })) {
    await testStore.actions.openLesson(lesson.id, { stepId: lesson.steps[0]!.id });
    await expectEveryPressToWork(testStore, lesson);
  }
});

test('Previous on a lesson’s first slide goes to the last slide of the lesson before it, if there is one', async () => {
  const [first, second] = LESSONS as [Lesson, Lesson];
  const testStore = await presentTestLesson();
  await testStore.actions.openLesson(second.id, { stepId: second.steps[0]!.id });
  await pressClicker(testStore, '<');
  expect(testStore.state().lesson!.lesson.id).toBe(first.id);
  expect(shownSlide(testStore)).toEqual({ index: slidesOf(first).length - 1, isAtMoment: true });
  await testStore.actions.openLesson(first.id, { stepId: first.steps[0]!.id });
  await pressClicker(testStore, '<');
  expect([testStore.state().lesson!.lesson.id, shownSlide(testStore).index]).toEqual([first.id, 0]);
});

test('the speaker notes of a scenario’s last slide say that the scenario ends', async () => {
  const testStore = await startTestStore((environment) => (environment.hash = 'dead-address'));
  await testStore.actions.openScenarioAsLesson();
  testStore.actions.goToLessonStep(Infinity);
  const { nextStepText } = buildSpeakerNotes(testStore.state(), { startedAt: null, earlierTotalMs: 0 }, '');
  expect(nextStepText).toBe('This is the end of the story.');
});

test('rapid presses have the same effect as slow ones', async () => {
  const presses = '>>>>><<>><>>>';
  const [slow, rapid] = [await presentTestLesson(), await presentTestLesson()];
  for (const press of presses) await pressClicker(slow, press);
  await pressClicker(rapid, presses);
  expect(currentLessonPosition(rapid)).toEqual(currentLessonPosition(slow));
  expect(rapid.state().eventCount).toBe(slow.state().eventCount);
});

test('the answer follows the outcome directly, and going back keeps the hand counts', async () => {
  const testStore = await presentTestLesson(QUESTION_STEP);
  pollsOf(testStore.storage).actions.enterHandCount(1, 7);
  await pressClicker(testStore, '>');
  expect(phaseOf(testStore), 'Next closes the round').toBe('asking');
  await pressClicker(testStore, '><');
  expect(phaseOf(testStore), 'Previous cancels the reveal').toBe('asking');
  await pressClicker(testStore, '>');
  await testStore.advanceUntil(({ lesson }) => lesson!.position.phase !== 'playingOutcome');
  expect(phaseOf(testStore)).toBe('explaining');
  await pressClicker(testStore, '><');
  expect([phaseOf(testStore), countedHands(testStore)[1]]).toEqual(['explaining', 7]);
  await pressClicker(testStore, '<');
  expect([phaseOf(testStore), countedHands(testStore)[1]]).toEqual(['asking', 7]);
});

test('after the first round, Previous asks again, and both rounds survive reopening the lesson', async () => {
  const testStore = await presentTestLesson(QUESTION_STEP);
  const { store, actions } = pollsOf(testStore.storage);
  const getCounts = () => countVotesByRound(selectQuestion(store.getState())!).map((counts) => counts[1]);
  actions.enterHandCount(1, 7);
  await pressClicker(testStore, '><');
  actions.enterHandCount(1, 9);
  await pressClicker(testStore, '>');
  expect([phaseOf(testStore), getCounts()]).toEqual(['asking', [7, 9]]);
  await pressClicker(testStore, '<');
  expect(store.getState().askedQuestion, 'after two rounds, Previous goes back').toBeNull();
  await testStore.actions.openLesson(TEST_LESSON.id, { stepId: QUESTION_STEP });
  expect(getCounts()).toEqual([7, 9]);
});

test('without a lesson, the clicker moves between key events', async () => {
  const testStore = await startTestStore((environment) => (environment.reducedMotion = true));
  testStore.actions.startPresentation();
  await settle();
  const { eventCount } = testStore.state();
  await pressClicker(testStore, '>');
  await testStore.advanceUntil((state) => state.eventCount > eventCount);
  expect(testStore.state().eventCount).toBeGreaterThan(eventCount);
});
