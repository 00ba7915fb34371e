/** Checks that apply to every lesson, so a new lesson is tested as soon as it is added to the syllabus. */
import { describe, expect, test } from 'vitest';
import { parseCondition } from '../../sim/conditions/parse.ts';
import { markerOfStep, runNameOfStep, playbackTargetFor } from './player.ts';
import { gradeAnswer } from './grading.ts';
import { LESSONS, SYLLABUS_PARTS, PLAYLISTS, type LessonQuestion, tour } from './index.ts';
import { QUIZ } from '../quiz/index.ts';
import { gradeOption, type WrongAnswerFeedback } from '../../formats/multiple-choice.ts';
import { rightAnswer, rightObservation, wrongAnswers, wrongObservation } from './testing/answers.ts';
import { playThrough } from './testing/play-through.ts';
import {
  countAcknowledgedCopies,
  entriesAt,
  isInFlight,
  logAt,
  type LessonRun,
  playLessonRuns,
} from './testing/lesson-runs.ts';

const ALL_LESSONS = [...LESSONS, tour];
const ID_PATTERN = /^[a-z0-9]+(-[a-z0-9]+)*$/;

function wrongFeedbackOf({ prompt }: LessonQuestion): readonly WrongAnswerFeedback[] {
  if (prompt.kind === 'choice') return prompt.answers.flatMap((option) => gradeOption(option).wrong ?? []);
  // `wrong` has the feedback for specific wrong answers, and `otherwise` the feedback for all others.
  return [...('wrong' in prompt ? (prompt.wrong ?? []) : []), prompt.otherwise];
}

test('lessons have unique ids and are ordered by topic', () => {
  expect(LESSONS.length).toBeGreaterThanOrEqual(6);
  expect(new Set(ALL_LESSONS.map(({ id }) => id)).size).toBe(ALL_LESSONS.length);
  const parts = SYLLABUS_PARTS.map(({ id }) => id);
  const partIndexes = LESSONS.map(({ part }) => parts.indexOf(part));
  expect(partIndexes).toEqual([...partIndexes].sort((a, b) => a - b));
});

test('playlists list existing lessons and allow enough time for them', () => {
  const ids = LESSONS.map(({ id }) => id);
  for (const { lessons, minutes } of PLAYLISTS) {
    expect(lessons.length).toBeGreaterThan(0);
    for (const id of lessons) expect(ids).toContain(id);
    const lessonMinutes = LESSONS.filter(({ id }) => lessons.includes(id)).reduce(
      (sum, lesson) => sum + lesson.minutes,
      0,
    );
    expect(minutes).toBeGreaterThanOrEqual(lessonMinutes);
  }
});

describe.each(ALL_LESSONS.map((lesson) => [lesson.id, lesson] as const))('%s', (id, lesson) => {
  const runs = playLessonRuns(lesson);
  const runOfStep = (step: number): LessonRun => runs.get(runNameOfStep(lesson, step))!;
  const steps = lesson.steps.map((step, i) => ({ step, i, name: `${id}/${step.id}` }));

  test('has a valid id and complete metadata', () => {
    expect(id).toMatch(ID_PATTERN);
    if (id !== 'tour') {
      expect(lesson.minutes).toBeGreaterThanOrEqual(2);
      expect(lesson.minutes).toBeLessThanOrEqual(8);
      expect(lesson.misconception).not.toBe('');
      expect(lesson.sections.length).toBeGreaterThan(0);
      // The paper's sections go first, because a section listed after a "diss." one would look like part of the
      // dissertation.
      expect(lesson.sections.join()).not.toMatch(/diss.*,§/);
      expect(lesson.steps.some(({ question, task }) => question !== undefined || task !== undefined)).toBe(true);
    }
    for (const text of [lesson.title, lesson.goal, lesson.teacher]) expect(text.trim()).not.toBe('');
  });

  test('its steps have unique, valid ids', () => {
    expect(new Set(lesson.steps.map((step) => step.id)).size).toBe(lesson.steps.length);
    for (const { step, name } of steps) {
      expect(step.id, name).toMatch(ID_PATTERN);
    }
  });

  test('its runs play without failures, and each is used by a step', () => {
    for (const [run, { problems }] of runs) expect(problems, `${id}, ${run}`).toEqual([]);
    expect(new Set(lesson.steps.map((_, i) => runNameOfStep(lesson, i)))).toEqual(new Set(runs.keys()));
  });

  test('its markers exist, and each question comes before its deciding event', () => {
    for (const { step, i, name } of steps) {
      const lessonRun = runOfStep(i);
      const startEvent = lessonRun.worldAt(markerOfStep(lesson, i)).events;
      const { question } = step;
      if (question === undefined) continue;
      expect(step.task, `${name} has both a question and a task`).toBeUndefined();
      // `until` is the marker of the event that decides the question.
      expect(lessonRun.worldAt(question.until).events, `${name}: ${question.until}`).toBeGreaterThan(startEvent);
      const { limit } = playbackTargetFor(lesson, {
        step: i,
        phase: 'explaining',
        jumped: false,
        answer: null,
        observed: [],
      });
      const lastVisibleEvent = limit === null ? Infinity : lessonRun.worldAt(limit).events;
      for (const proof of [question.proof, ...wrongFeedbackOf(question).map((feedback) => feedback.proof)]) {
        if (proof === undefined) continue;
        expect(
          lessonRun.worldAt(proof).events,
          `${name}: its proof “${proof}” is past the playback limit`,
        ).toBeLessThanOrEqual(lastVisibleEvent);
      }
    }
  });

  test('its highlights refer to things that exist, and its comparisons change something', () => {
    for (const { step, i, name } of steps) {
      const lessonRun = runOfStep(i);
      const world = lessonRun.worldAt(markerOfStep(lesson, i));
      for (const target of step.highlight ?? []) {
        const message = `${name}: ${JSON.stringify(target)}`;
        if (target.kind === 'message') expect(isInFlight(world, target.message), message).toBe(true);
        else expect(target.server, message).toBeLessThanOrEqual(lessonRun.servers);
        if (target.kind === 'entry') expect(target.index, message).toBeLessThanOrEqual(entriesAt(world, target.server));
      }
      // A comparison replays the run with the disabled rule (see `world.unsafe`) or the given option turned on.
      if (step.compare === 'rule')
        expect(world.unsafe, `${name}: the comparison must change something`).not.toEqual([]);
      else if (step.compare)
        expect(world.options[step.compare], `${name}: the comparison must change something`).not.toBe(true);
    }
  });

  test('its questions are well formed, and their answers match the run', () => {
    for (const { step, i, name } of steps) {
      if (step.question === undefined) continue;
      const lessonRun = runOfStep(i);
      const { prompt, observation, until } = step.question;
      const [before, after] = [lessonRun.worldAt(markerOfStep(lesson, i)), lessonRun.worldAt(until)];
      expect(
        observation?.answers.filter(({ right }) => right),
        `${name}: the observation question needs one correct answer`,
      ).toHaveLength(1);
      expect(observation!.answers.length, name).toBeGreaterThanOrEqual(2);
      expect(observation!.answers.length, name).toBeLessThanOrEqual(4);
      for (const { misconception, because } of wrongFeedbackOf(step.question)) {
        expect(misconception, name).not.toBe('');
        expect(because, name).not.toBe('');
      }
      switch (prompt.kind) {
        case 'choice':
          expect(prompt.answers.length, name).toBeGreaterThanOrEqual(2);
          expect(prompt.answers.length, name).toBeLessThanOrEqual(4);
          break;
        case 'server':
          for (const server of [...prompt.right, ...(prompt.wrong ?? []).flatMap(({ answer }) => [answer].flat())]) {
            expect(server, name).toBeLessThanOrEqual(lessonRun.servers);
          }
          break;
        case 'message':
          for (const message of prompt.right) expect(isInFlight(before, message), `${name}: in flight`).toBe(true);
          break;
        case 'entry':
          for (const { server, index } of prompt.right) {
            expect(index, `${name}: S${server}`).toBeLessThanOrEqual(entriesAt(before, server));
          }
          break;
        case 'log':
          expect(logAt(after, prompt.server), `${name}: the log of S${prompt.server} at ${until}`).toBe(prompt.right);
          break;
      }
    }
  });

  test('the tour explains every task and shows the Why? panel exactly once', () => {
    if (id !== 'tour') return;
    for (const { task } of lesson.steps) if (task) expect(task.because).not.toBe(undefined);
    expect(lesson.steps.filter(({ why }) => why)).toHaveLength(1);
  });

  test('its tasks wait for valid conditions', () => {
    for (const { step, name } of steps) {
      if (step.task === undefined) continue;
      const { condition, args } = step.task.until;
      expect(parseCondition({ name: condition, args }), name).toMatchObject({ ok: true });
    }
  });

  test('its quiz items exist', () => {
    const quizItemIds = QUIZ.map((item) => item.id);
    for (const item of lesson.quiz) expect(quizItemIds, id).toContain(item);
  });

  test('can be completed with correct answers', () => {
    const path = playThrough(lesson, { answer: ({ prompt }) => rightAnswer(prompt), observe: rightObservation });
    expect(path.some(({ phase }) => phase === 'replaying')).toBe(false);
    for (const { step, phase, answer } of path) {
      if (phase === 'explaining')
        expect(gradeAnswer(lesson.steps[step]!, answer)).toEqual({ right: true, wrong: null });
    }
    expect(path.at(-1)!.step).toBe(lesson.steps.length - 1);
  });

  test('can be completed with every wrong answer and with wrong observations', () => {
    const maxWrongAnswers = Math.max(
      1,
      ...steps.map(({ step, i }) =>
        step.question === undefined ? 0 : wrongAnswers(step.question.prompt, runOfStep(i).servers).length,
      ),
    );
    for (let answerIndex = 0; answerIndex < maxWrongAnswers; answerIndex++) {
      const path = playThrough(lesson, {
        answer({ prompt }, servers) {
          const answers = wrongAnswers(prompt, servers);
          return answers[answerIndex % answers.length] ?? rightAnswer(prompt);
        },
        observe: wrongObservation,
      });
      const questionCount = lesson.steps.filter(({ question }) => question !== undefined).length;
      expect(path.filter(({ phase }) => phase === 'replaying')).toHaveLength(questionCount);
      for (const { step, phase, answer } of path) {
        if (phase !== 'explaining') continue;
        const { prompt } = lesson.steps[step]!.question!;
        if (wrongAnswers(prompt, runOfStep(step).servers).length === 0) continue;
        const verdict = gradeAnswer(lesson.steps[step]!, answer)!;
        expect(verdict.right, `${id}/${lesson.steps[step]!.id}: ${JSON.stringify(answer)}`).toBe(false);
        expect(verdict.wrong!.because).not.toBe('');
      }
    }
  });
});

/** The lessons count the replicas that the leader knows about. More servers may already have the entry. */
test.each([
  { lesson: 'a-majority', run: 'main', at: 'first-answer-2', leader: 1, index: 2, copies: 2 },
  { lesson: 'slow-follower', run: 'main', at: 'first-commit', leader: 1, index: 1, copies: 3 },
  { lesson: 'leader-crashes', run: 'survives', at: 'on-majority', leader: 2, index: 1, copies: 3 },
])('$lesson: S$leader knows of $copies replicas', ({ lesson, run, at, leader, index, copies }) => {
  const world = playLessonRuns(LESSONS.find(({ id }) => id === lesson)!)
    .get(run)!
    .worldAt(at);
  expect(countAcknowledgedCopies(world, leader, index)).toBe(copies);
});
