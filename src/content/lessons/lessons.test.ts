/** What holds for every lesson: a newcomer's file is tested before its author writes a test. */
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

const ALL = [...LESSONS, tour];
const ID = /^[a-z0-9]+(-[a-z0-9]+)*$/;

function wrongsOf({ prompt }: LessonQuestion): readonly WrongAnswerFeedback[] {
  if (prompt.kind === 'choice') return prompt.answers.flatMap((option) => gradeOption(option).wrong ?? []);
  return [...('wrong' in prompt ? (prompt.wrong ?? []) : []), prompt.otherwise];
}

test('there are lessons, with ids of their own, in the order of their parts', () => {
  expect(LESSONS.length).toBeGreaterThanOrEqual(6);
  expect(new Set(ALL.map(({ id }) => id)).size).toBe(ALL.length);
  const parts = SYLLABUS_PARTS.map(({ id }) => id);
  const order = LESSONS.map(({ part }) => parts.indexOf(part));
  expect(order).toEqual([...order].sort((a, b) => a - b));
});

test('playlists name lessons that there are, and have time for them', () => {
  const ids = LESSONS.map(({ id }) => id);
  for (const { lessons, minutes } of PLAYLISTS) {
    expect(lessons.length).toBeGreaterThan(0);
    for (const id of lessons) expect(ids).toContain(id);
    const taken = LESSONS.filter(({ id }) => lessons.includes(id)).reduce((sum, lesson) => sum + lesson.minutes, 0);
    expect(minutes).toBeGreaterThanOrEqual(taken);
  }
});

describe.each(ALL.map((lesson) => [lesson.id, lesson] as const))('%s', (id, lesson) => {
  const stages = playLessonRuns(lesson);
  const stageAt = (step: number): LessonRun => stages.get(runNameOfStep(lesson, step))!;
  const steps = lesson.steps.map((step, i) => ({ step, i, name: `${id}/${step.id}` }));

  test('says what it is', () => {
    expect(id).toMatch(ID);
    if (id !== 'tour') {
      expect(lesson.minutes).toBeGreaterThanOrEqual(2);
      expect(lesson.minutes).toBeLessThanOrEqual(8);
      expect(lesson.misconception).not.toBe('');
      expect(lesson.sections.length).toBeGreaterThan(0);
      // In a list, what follows a section of the dissertation reads as one of the dissertation too.
      expect(lesson.sections.join()).not.toMatch(/diss.*,§/);
      expect(lesson.steps.some(({ question, task }) => question !== undefined || task !== undefined)).toBe(true);
    }
    for (const text of [lesson.title, lesson.goal, lesson.teacher]) expect(text.trim()).not.toBe('');
  });

  test('its steps have unique, valid ids', () => {
    expect(new Set(lesson.steps.map((step) => step.id)).size).toBe(lesson.steps.length);
    for (const { step, name } of steps) {
      expect(step.id, name).toMatch(ID);
    }
  });

  test('its runs are played without failure and are used', () => {
    for (const [run, { problems }] of stages) expect(problems, `${id}, ${run}`).toEqual([]);
    expect(new Set(lesson.steps.map((_, i) => runNameOfStep(lesson, i)))).toEqual(new Set(stages.keys()));
  });

  test('its places are there, and each question stands before its decisive event', () => {
    for (const { step, i, name } of steps) {
      const stage = stageAt(i);
      const here = stage.worldAt(markerOfStep(lesson, i)).events;
      const { question } = step;
      if (question === undefined) continue;
      expect(step.task, `${name} asks and has something done`).toBeUndefined();
      expect(stage.worldAt(question.until).events, `${name}: ${question.until}`).toBeGreaterThan(here);
      const { limit } = playbackTargetFor(lesson, {
        step: i,
        phase: 'explaining',
        jumped: false,
        answer: null,
        observed: [],
      });
      const seen = limit === null ? Infinity : stage.worldAt(limit).events;
      for (const proof of [question.proof, ...wrongsOf(question).map((wrong) => wrong.proof)]) {
        if (proof === undefined) continue;
        expect(stage.worldAt(proof).events, `${name}: its proof “${proof}” is not to be seen yet`).toBeLessThanOrEqual(
          seen,
        );
      }
    }
  });

  test('what is looked at is there', () => {
    for (const { step, i, name } of steps) {
      const stage = stageAt(i);
      const world = stage.worldAt(markerOfStep(lesson, i));
      for (const one of step.highlight ?? []) {
        const what = `${name}: ${JSON.stringify(one)}`;
        if (one.kind === 'message') expect(isInFlight(world, one.message), what).toBe(true);
        else expect(one.server, what).toBeLessThanOrEqual(stage.servers);
        if (one.kind === 'entry') expect(one.index, what).toBeLessThanOrEqual(entriesAt(world, one.server));
      }
      if (step.compare === 'rule') expect(world.unsafe, `${name} compares`).not.toEqual([]);
      else if (step.compare) expect(world.options[step.compare], `${name} compares`).not.toBe(true);
    }
  });

  test('what is asked can be answered, and what is claimed is so', () => {
    for (const { step, i, name } of steps) {
      if (step.question === undefined) continue;
      const stage = stageAt(i);
      const { prompt, observation, until } = step.question;
      const [before, after] = [stage.worldAt(markerOfStep(lesson, i)), stage.worldAt(until)];
      expect(
        observation?.answers.filter(({ right }) => right),
        `${name} is observed`,
      ).toHaveLength(1);
      expect(observation!.answers.length, name).toBeGreaterThanOrEqual(2);
      expect(observation!.answers.length, name).toBeLessThanOrEqual(4);
      for (const { misconception, because } of wrongsOf(step.question)) {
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
            expect(server, name).toBeLessThanOrEqual(stage.servers);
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

  test('what is done in the tour is explained, and Why? tells of it once', () => {
    if (id !== 'tour') return;
    for (const { task } of lesson.steps) if (task) expect(task.because).not.toBe(undefined);
    expect(lesson.steps.filter(({ why }) => why)).toHaveLength(1);
  });

  test('tasks wait for conditions that there are', () => {
    for (const { step, name } of steps) {
      if (step.task === undefined) continue;
      const { condition, args } = step.task.until;
      expect(parseCondition({ name: condition, args }), name).toMatchObject({ ok: true });
    }
  });

  test('the quiz items that it names are there', () => {
    const known = QUIZ.map((item) => item.id);
    for (const item of lesson.quiz) expect(known, id).toContain(item);
  });

  test('can be gone through with right answers', () => {
    const path = playThrough(lesson, { answer: ({ prompt }) => rightAnswer(prompt), look: rightObservation });
    expect(path.some(({ phase }) => phase === 'replaying')).toBe(false);
    for (const { step, phase, answer } of path) {
      if (phase === 'explaining')
        expect(gradeAnswer(lesson.steps[step]!, answer)).toEqual({ right: true, wrong: null });
    }
    expect(path.at(-1)!.step).toBe(lesson.steps.length - 1);
  });

  test('can be gone through with any wrong answers and wrong looks', () => {
    const most = Math.max(
      1,
      ...steps.map(({ step, i }) =>
        step.question === undefined ? 0 : wrongAnswers(step.question.prompt, stageAt(i).servers).length,
      ),
    );
    for (let nth = 0; nth < most; nth++) {
      const path = playThrough(lesson, {
        answer({ prompt }, servers) {
          const wrongs = wrongAnswers(prompt, servers);
          return wrongs[nth % wrongs.length] ?? rightAnswer(prompt);
        },
        look: wrongObservation,
      });
      const questions = lesson.steps.filter(({ question }) => question !== undefined).length;
      expect(path.filter(({ phase }) => phase === 'replaying')).toHaveLength(questions);
      for (const { step, phase, answer } of path) {
        if (phase !== 'explaining') continue;
        const { prompt } = lesson.steps[step]!.question!;
        if (wrongAnswers(prompt, stageAt(step).servers).length === 0) continue;
        const verdict = gradeAnswer(lesson.steps[step]!, answer)!;
        expect(verdict.right, `${id}/${lesson.steps[step]!.id}: ${JSON.stringify(answer)}`).toBe(false);
        expect(verdict.wrong!.because).not.toBe('');
      }
    }
  });
});

/** Texts count copies as the leader does: more servers may hold an entry already. */
test.each([
  { lesson: 'a-majority', run: 'main', at: 'first-answer-2', leader: 1, index: 2, copies: 2 },
  { lesson: 'slow-follower', run: 'main', at: 'first-commit', leader: 1, index: 1, copies: 3 },
  { lesson: 'leader-crashes', run: 'survives', at: 'on-majority', leader: 2, index: 1, copies: 3 },
])('$lesson: S$leader knows of $copies copies', ({ lesson, run, at, leader, index, copies }) => {
  const world = playLessonRuns(LESSONS.find(({ id }) => id === lesson)!)
    .get(run)!
    .worldAt(at);
  expect(countAcknowledgedCopies(world, leader, index)).toBe(copies);
});
