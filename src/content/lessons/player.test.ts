import { expect, test } from 'vitest';
import { startLesson, reduceLesson, type LessonEvent, type LessonPosition, playbackTargetFor } from './player.ts';
import type { LessonAnswer, Lesson, LessonStep, LessonQuestion } from './types.ts';

const question: LessonQuestion = {
  text: 'Who leads?',
  prompt: { kind: 'server', right: [2], otherwise: { misconception: 'All lead.', because: 'One leads.' } },
  // The marker of the event that decides the question.
  until: 'decided',
  // The follow-up question about what the student saw.
  observation: { text: 'Who did?', answers: [{ text: 'S1' }, { text: 'S2', right: true }] },
  because: 'It has the votes.',
};

const lessonOf = (...steps: readonly Omit<LessonStep, 'id' | 'text'>[]): Lesson => ({
  id: 'a-lesson',
  part: 'elections',
  title: 'A lesson',
  goal: '',
  misconception: '',
  minutes: 3,
  sections: [],
  teacher: '',
  runs: { one: { text: '' }, two: { text: '' } },
  steps: steps.map((step, i) => ({ ...step, id: `s${i}`, text: '' })),
  quiz: [],
});

const CONTINUE: LessonEvent = { kind: 'continue' };
const ARRIVED: LessonEvent = { kind: 'arrived' };
/** Submits a wrong answer. */
const submit: LessonEvent = { kind: 'lock', answer: { kind: 'server', servers: [1] } };
const observe = (option: number): LessonEvent => ({ kind: 'observe', option });

const positionAfter = (lesson: Lesson, ...events: readonly LessonEvent[]): LessonPosition =>
  events.reduce((position, event) => reduceLesson(lesson, position, event), startLesson(lesson));

test('plays to a step, waits while it is read, and then continues to the next step', () => {
  const lesson = lessonOf({ at: 'a' }, { at: 'b' });
  // In the phase `going`, the run is moving to the step's marker. `jumped` means that it skips the events between.
  expect(startLesson(lesson)).toMatchObject({ step: 0, phase: 'going', jumped: true });
  expect(positionAfter(lesson, ARRIVED)).toMatchObject({ step: 0, phase: 'reading' });
  expect(positionAfter(lesson, ARRIVED, CONTINUE)).toMatchObject({ step: 1, phase: 'going', jumped: false });
  expect(positionAfter(lesson, ARRIVED, CONTINUE, ARRIVED, CONTINUE)).toMatchObject({ step: 1, phase: 'ended' });
  expect(positionAfter(lesson, CONTINUE), 'Continue is ignored until the run arrives').toMatchObject({
    step: 0,
    phase: 'going',
  });
});

test('a wrong answer is explained only after the student has watched and answered the observation question', () => {
  const lesson = lessonOf({ at: 'a', question }, {});
  expect(positionAfter(lesson, ARRIVED)).toMatchObject({ phase: 'asking' });
  expect(positionAfter(lesson, ARRIVED, CONTINUE)).toMatchObject({ step: 0, phase: 'asking' });
  expect(positionAfter(lesson, ARRIVED, submit)).toMatchObject({ phase: 'watching', answer: submit.answer });
  expect(positionAfter(lesson, ARRIVED, submit, CONTINUE)).toMatchObject({ phase: 'watching' });
  expect(positionAfter(lesson, ARRIVED, submit, ARRIVED)).toMatchObject({ phase: 'observing' });
  const correctObservationEvents = [ARRIVED, submit, ARRIVED, observe(1)];
  expect(positionAfter(lesson, ...correctObservationEvents)).toMatchObject({ phase: 'explaining', observed: [1] });
  expect(positionAfter(lesson, ...correctObservationEvents, CONTINUE)).toMatchObject({
    step: 1,
    phase: 'going',
    answer: null,
    observed: [],
  });
});

test('a wrong observation starts a replay, and a second one leads to the explanation', () => {
  const lesson = lessonOf({ at: 'a', question });
  const wrongObservationEvents = [ARRIVED, submit, ARRIVED, observe(0)];
  expect(positionAfter(lesson, ...wrongObservationEvents)).toMatchObject({ phase: 'replaying', observed: [0] });
  expect(positionAfter(lesson, ...wrongObservationEvents, ARRIVED, observe(1))).toMatchObject({
    phase: 'explaining',
    observed: [0, 1],
  });
  expect(positionAfter(lesson, ...wrongObservationEvents, ARRIVED, observe(0))).toMatchObject({
    phase: 'explaining',
    observed: [0, 0],
  });
  expect(positionAfter(lesson, ARRIVED, submit, ARRIVED, observe(7)), 'there is no such option').toMatchObject({
    phase: 'observing',
    observed: [],
  });
});

test('a correct answer is explained immediately, but a class poll gets the observation question', () => {
  const lesson = lessonOf({ at: 'a', question });
  const phaseAfter = (answer: LessonAnswer) => positionAfter(lesson, ARRIVED, { kind: 'lock', answer }, ARRIVED).phase;
  expect(phaseAfter({ kind: 'server', servers: [2] })).toBe('explaining');
  // A `hands` answer is a class poll, with the number of votes for each option.
  expect(phaseAfter({ kind: 'hands', hands: [1, 9] })).toBe('observing');
});

test('a question without an observation question is explained immediately', () => {
  const lesson = lessonOf({ at: 'a', question: { ...question, observation: null } });
  expect(positionAfter(lesson, ARRIVED, submit, ARRIVED)).toMatchObject({ phase: 'explaining' });
});

test('a task must be done before the lesson continues', () => {
  const task = { instruction: '', hint: '', until: { condition: 'leaderElected', args: {} } } as const;
  const lesson = lessonOf({ task }, {});
  expect(positionAfter(lesson, ARRIVED, CONTINUE)).toMatchObject({ step: 0, phase: 'doing' });
  expect(positionAfter(lesson, ARRIVED, { kind: 'done' })).toMatchObject({ phase: 'reading' });
  expect(positionAfter(lesson, ARRIVED, { kind: 'done' }, CONTINUE)).toMatchObject({ step: 1 });
});

test('jumps to any step, and clamps a step number that is out of range', () => {
  const lesson = lessonOf({ at: 'a' }, { at: 'b', question }, { at: 'c' });
  expect(positionAfter(lesson, { kind: 'goTo', step: 2 })).toEqual(startLesson(lesson, 2));
  expect(startLesson(lesson, 99).step).toBe(2);
  expect(startLesson(lesson, -1).step).toBe(0);
});

test('plays to a step’s marker, jumps there from a link, and stays put for a step without a marker', () => {
  const lesson = lessonOf({ at: 'a' }, { at: 'b' }, { at: 'c', jump: true }, {}, { run: 'two' });
  const continuedTo = (step: number): LessonPosition => ({ ...startLesson(lesson, step), jumped: false });
  expect(playbackTargetFor(lesson, startLesson(lesson, 1))).toMatchObject({
    run: 'one',
    to: 'b',
    mode: 'jump',
    limit: null,
  });
  expect(playbackTargetFor(lesson, continuedTo(1))).toMatchObject({ to: 'b', mode: 'play', from: null });
  expect(playbackTargetFor(lesson, continuedTo(2))).toMatchObject({ to: 'c', mode: 'jump' });
  expect(playbackTargetFor(lesson, continuedTo(3))).toMatchObject({ run: 'one', to: null });
  expect(playbackTargetFor(lesson, startLesson(lesson, 3)), 'starts where the previous step ended').toMatchObject({
    to: 'c',
    mode: 'jump',
  });
  expect(playbackTargetFor(lesson, continuedTo(4)), 'jumps to the start of another run').toMatchObject({
    run: 'two',
    to: 'start',
    mode: 'jump',
  });
});

test('playback is limited to the next question, and answering extends the limit to the deciding event', () => {
  const lesson = lessonOf({ at: 'a' }, { at: 'b', question }, {}, { run: 'two', at: 'x' });
  const targetAt = (step: number, phase: LessonPosition['phase']) =>
    playbackTargetFor(lesson, { ...startLesson(lesson, step), phase });
  expect(targetAt(0, 'going').limit).toBe('b');
  expect(targetAt(0, 'reading').limit).toBe('b');
  expect(targetAt(1, 'asking').limit).toBe('b');
  // The mode `closely` lingers on the deciding event.
  expect(targetAt(1, 'watching')).toMatchObject({ from: 'b', to: 'decided', mode: 'closely', limit: 'decided' });
  expect(targetAt(1, 'replaying')).toMatchObject({ from: 'b', to: 'decided', mode: 'slow', limit: 'decided' });
  expect(targetAt(1, 'observing')).toMatchObject({ to: null, limit: 'decided' });
  expect(targetAt(1, 'explaining')).toMatchObject({ to: null, limit: null });
  expect(playbackTargetFor(lesson, startLesson(lesson, 2)), 'starts at the deciding event').toMatchObject({
    to: 'decided',
    limit: null,
  });
  expect(targetAt(3, 'reading').limit).toBeNull();
});
