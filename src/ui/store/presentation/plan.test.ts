/** @module-tag slow */
import { expect, test } from 'vitest';
import { slidesOf } from '#content/lessons/slides.ts';
import { createMixedPlan } from '#content/plans/testing/mixed-plan.ts';
import { pressClicker, reload, settle, shownSlide } from '../testing/presentation.ts';
import { startTestStore, type TestStore } from '../testing/test-store.ts';
import { parseProjectorMessage } from './messages.ts';
import { eventually } from '../testing/eventually.ts';

const placeIn = (tab: TestStore) => ({ part: tab.state().lesson!.parentPlan?.lessonIndex, ...shownSlide(tab) });

async function presentPlan(firstItem: number): Promise<TestStore> {
  const testStore = await startTestStore();
  expect(await testStore.actions.openPlan(await createMixedPlan(), firstItem)).toBe(true);
  testStore.actions.startPresentation();
  await settle();
  return testStore;
}

test('the clicker goes through every slide of a plan in both directions, and skips an unknown item', async () => {
  const testStore = await presentPlan(0);
  const { state } = testStore;
  const places = state().lesson!.parentPlan!.lessons.flatMap((lesson, part) =>
    slidesOf(lesson).map((_, index) => ({ part, index, isAtMoment: true })),
  );
  expect(places.at(-1)!.part).toBe(6);
  testStore.actions.setPlanOutlineOpen(true);
  await pressClicker(testStore, '>');
  for (const place of places) {
    expect(placeIn(testStore)).toEqual(place);
    await pressClicker(testStore, '>');
    if (/movingToStep|playingOutcome/.test(state().lesson!.position.phase)) await pressClicker(testStore, '>');
  }
  await pressClicker(testStore, '>');
  for (const place of places.toReversed()) {
    expect([placeIn(testStore), state().isPlanOutlineOpen]).toEqual([place, false]);
    await pressClicker(testStore, '<');
  }
  expect(state().isPlanOutlineOpen).toBe(true);
});

test('a plan leaves the presenter’s own progress in its lessons alone', async () => {
  const testStore = await presentPlan(0);
  await pressClicker(testStore, '>>>>');
  expect(testStore.state().lesson!.lesson.id).toBe('split-vote');
  expect(testStore.state().progress.lessons).toEqual({});
});

test('a reload and a what-if return to the outline only if it was open', async () => {
  const testStore = await presentPlan(0);
  const { actions, state } = testStore;
  for (const isPlanOutlineOpen of [true, false]) {
    actions.setPlanOutlineOpen(isPlanOutlineOpen);
    const expectAfterReload = async (): Promise<void> => {
      const reloaded = await reload(testStore);
      await eventually(() => expect(reloaded.state().isRestoringPresentation).toBe(false));
      expect(reloaded.state()).toMatchObject({ presenting: true, isPlanOutlineOpen });
    };
    await expectAfterReload();
    actions.startDetour('run');
    await eventually(() => expect(state()).toMatchObject({ lesson: null, isPlanOutlineOpen: false }));
    await expectAfterReload();
    await pressClicker(testStore, '<');
    expect(state()).toMatchObject({ isWhatIf: false, isPlanOutlineOpen });
  }
});

test('the outline goes to any step of any part', async () => {
  const testStore = await presentPlan(4);
  testStore.actions.setPlanOutlineOpen(true);
  testStore.actions.goToPlanStep(1, 1);
  await settle();
  expect(testStore.state()).toMatchObject({
    isPlanOutlineOpen: false,
    lesson: { parentPlan: { lessonIndex: 1 }, position: { step: 1 } },
  });
});

test.each([1, 3])('item %i keeps its slide through a detour, an exit and a reload', async (firstItem) => {
  const testStore = await presentPlan(firstItem + 1);
  const { actions, environment } = testStore;
  await pressClicker(testStore, '<');
  const place = placeIn(testStore);
  actions.startDetour('run');
  await pressClicker(testStore, '<');
  actions.leavePresentation();
  expect(testStore.state().page).toBe('teach');
  actions.startPresentation();
  await environment.advance(600);
  expect(placeIn(testStore)).toEqual(place);
  const reloaded = await reload(testStore);
  await eventually(() => expect([reloaded.state().presenting, placeIn(reloaded)]).toEqual([true, place]));
});

test('the notes window crosses the items of a plan, and shows the question of the next item', async () => {
  const { presentation } = (await presentPlan(4)).environment;
  const notesAfter = async (act: string) => {
    presentation.receive({ kind: 'act', presentation: 'me', act });
    await settle();
    const message = parseProjectorMessage(presentation.sentMessages.at(-1));
    return message?.kind === 'note' ? message.note : null;
  };
  const quizNotes = await notesAfter('previous');
  expect(quizNotes).toMatchObject({ title: 'Quiz question', phase: 'explaining' });
  expect(await notesAfter('previous')).toMatchObject({ phase: 'asking', question: { poll: { counts: [] } } });
  expect(await notesAfter('previous')).toMatchObject({
    nextStepText: 'Next in the plan: Quiz question',
    nextQuestion: quizNotes!.question!.prompt,
  });
});
