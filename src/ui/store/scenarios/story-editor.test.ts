import { expect, test } from 'vitest';
import { readStoredRun } from '../run/stored-run.ts';
import { startTestStore } from '../testing/test-store.ts';
import { getCurrentStep, countEventsSharedWithScenario } from '../run/story.ts';
import { toCompleteQuestion, whyQuestionIncomplete } from './story-editor.ts';

test('notes and questions stand in the order of the run, and what is removed can be had back', async () => {
  const { actions, state, until } = await startTestStore();
  const told = () => state().scenario!.story.map(({ note, question }) => [note, question !== null]);
  const first = { events: state().events, now: state().clock };
  actions.step();
  await until(({ events }) => events > first.events);
  await actions.addStoryStep('question');
  actions.updateStoryStep(0, { note: 'later' });
  actions.seekMoment(first);
  await until(({ events }) => events === first.events);
  await actions.addStoryStep('note');
  actions.updateStoryStep(0, { note: 'first' });
  expect(told()).toEqual([
    ['first', false],
    ['later', true],
  ]);

  // One moment has one step: a question joins the note that is there.
  await actions.addStoryStep('question');
  expect(told()).toEqual([
    ['first', true],
    ['later', true],
  ]);

  actions.removeStoryStep(1);
  expect(told()).toEqual([['first', true]]);
  const { text, button } = state().notices.at(-1)!;
  expect(text).toBe('The question was removed.');
  button!.run();
  expect(told()).toHaveLength(2);
});

/** A question that was written, and another future in which a server crashes before it. */
async function beforeItsQuestion() {
  const scene = await startTestStore();
  const { actions, state, until } = scene;
  const { events } = state();
  actions.step();
  await until((shown) => shown.events > events);
  await actions.addStoryStep('question');
  const written = state().scenario;
  actions.stepBack();
  await until((shown) => shown.events === events);
  await actions.command('crash', { server: 1 });
  return { ...scene, written };
}

test('what was written for another future can be had back', async () => {
  const { actions, state, written } = await beforeItsQuestion();
  await actions.addStoryStep('note');
  expect(state().scenario!.story).toMatchObject([{ question: null }]);
  const { text, button } = state().notices.at(-1)!;
  expect(text).toBe('The notes and questions that you wrote on another branch do not apply to this branch.');
  button!.run();
  expect(state().scenario).toBe(written);
});

test('a note is written in any future, stays in it, and travels with it', async () => {
  const { actions, state, environment, storage } = await beforeItsQuestion();
  await actions.addStoryStep('note');
  for (const note of ['S', 'S1', 'S1 is down']) actions.updateStoryStep(0, { note });
  const { branch, events } = state();
  expect(state().scenario).toMatchObject({ branch, story: [{ note: 'S1 is down', moment: { events } }] });
  expect([getCurrentStep(state()), countEventsSharedWithScenario(state())]).toEqual([0, Infinity]);
  environment.leave();
  expect(storage.load('run', readStoredRun)!.scenario).toEqual(state().scenario);

  const { hash } = (await actions.fetchLink('moment'))!;
  const other = await startTestStore((environment) => (environment.hash = hash.replace(/^#/, '')));
  expect(other.state().scenario).toMatchObject({ branch, story: [{ note: 'S1 is down' }] });
  expect([getCurrentStep(other.state()), countEventsSharedWithScenario(other.state())]).toEqual([0, Infinity]);
});

const answers = (...rights: readonly boolean[]) => rights.map((right) => ({ text: 'S1', right, because: '' }));
const question = { text: 'Who leads?', answers: answers(true, false), until: '' };

test.each([
  ['nothing', {}, ''],
  ['the question', { text: ' ' }, 'Enter the text of the question.'],
  [
    'an answer',
    { answers: [...answers(true), { text: ' ', right: false, because: '' }] },
    'Add at least two answer options.',
  ],
  ['the right one', { answers: answers(false, false) }, 'Mark one option as correct.'],
])('says what is missing before it can be asked: %s', (_, changes, sentence) => {
  expect(whyQuestionIncomplete({ ...question, ...changes })).toBe(sentence);
  expect(toCompleteQuestion({ ...question, ...changes }) === null).toBe(sentence !== '');
});
