import { screen } from '@testing-library/react';
import { describe, expect, test } from 'vitest';
import { startLesson, reduceLesson, type LessonPhase } from '../../../content/lessons/player.ts';
import { gradeAnswer } from '../../../content/lessons/grading.ts';
import type { LessonAnswer, Lesson } from '../../../content/lessons/types.ts';
import type { OpenLesson } from '../../store/index.ts';
import { renderView } from '../../testing/render-view.ts';
import { LessonPanel, lessonAnnouncement } from './LessonPanel.tsx';

const lesson: Lesson = {
  id: 'who-wins',
  part: 'elections',
  title: 'Who wins',
  goal: 'Tell who wins.',
  misconception: 'the fastest wins.',
  minutes: 3,
  sections: ['§5.2'],
  teacher: '',
  runs: { main: { scenario: 'election' } },
  steps: [
    {
      id: 'ask',
      text: 'S4 asks in term 4 (RV-3).',
      at: 'asked',
      question: {
        text: 'What does S3 answer?',
        hint: 'Look at its log.',
        prompt: {
          kind: 'choice',
          answers: [
            { text: 'Yes', detail: 'It has not voted yet.', right: true },
            { text: 'No', misconception: 'S3 is still led by S1.', because: 'Term 4 is newer.' },
          ],
        },
        until: 'answered',
        observation: { text: 'What did S3 send?', answers: [{ text: 'A vote', right: true }, { text: 'Nothing' }] },
        because: 'S3 had its vote of term 4 to give.',
      },
    },
  ],
  quiz: [],
};

/** Led to a phase, with an answer where one was given. */
function opened(phase: LessonPhase, answer: LessonAnswer = { kind: 'choice', option: 1 }): OpenLesson {
  let position = startLesson(lesson);
  const happenings = [
    { kind: 'arrived' },
    { kind: 'lock', answer },
    { kind: 'arrived' },
    { kind: 'observe', option: 0 },
    { kind: 'continue' },
  ] as const;
  for (const happening of happenings) {
    if (position.phase === phase) break;
    position = reduceLesson(lesson, position, happening);
  }
  expect(position.phase).toBe(phase);
  const grade = gradeAnswer(lesson.steps[0]!, position.answer);
  return { lesson, fromScenario: false, position, draft: null, grade, handCounts: [0, 0] };
}

const panel = (open: OpenLesson): HTMLElement => renderView(<LessonPanel />, { lesson: open });
const lockIn = () => screen.getByRole('button', { name: /^Lock in and watch/ });

describe('the panel of a lesson', () => {
  test('asks with its options and cannot be locked in without one', () => {
    const view = panel(opened('asking'));
    expect(screen.getByRole('heading', { name: 'Predict' })).toBeVisible();
    expect(screen.getByRole('radio', { name: /It has not voted yet\./ })).not.toBeChecked();
    expect(lockIn()).toHaveAttribute('aria-disabled', 'true');
    expect(view.innerHTML).not.toContain('had its vote');
  });
  test('draws the term and the rule of a text as such', () => {
    const view = panel(opened('asking'));
    expect(view.querySelector('[data-term="4"]')).toBeInTheDocument();
    expect(screen.getByRole('button', { name: 'What rule RV-3 says' })).toBeVisible();
  });
  test('takes what is picked', () => {
    const view = panel({ ...opened('asking'), draft: { kind: 'choice', option: 0 } });
    expect(view).toHaveTextContent('Your pick');
    expect(lockIn()).not.toHaveAttribute('aria-disabled', 'true');
  });
  test('tells nothing of what is right while one watches and says what was seen', () => {
    for (const phase of ['watching', 'observing'] as const)
      expect(panel(opened(phase)).innerHTML).not.toContain('Common mistake');
  });
  test('sets what was said beside what was, and names what lies behind it', () => {
    const view = panel(opened('explaining'));
    for (const said of ['Not quite', 'You said', 'It was', 'Common mistake:', 'Show the event that disproves it'])
      expect(view).toHaveTextContent(said);
  });
  test('has nothing to disprove where the answer is right', () => {
    const view = panel(opened('explaining', { kind: 'choice', option: 0 }));
    expect(screen.getByRole('button', { name: 'Show the event that proves it' })).toBeVisible();
    expect(view.innerHTML).not.toContain('disproves');
  });
  test('shows how the hands of a class fell', () => {
    panel(opened('explaining', { kind: 'hands', hands: [6, 11] }));
    expect(screen.getByText(/No: 11 of 17 hands/)).toBeVisible();
  });
});

describe('what a lesson says aloud', () => {
  test('the question with its numbered options', () =>
    expect(lessonAnnouncement(opened('asking'))).toBe(
      'Predict. S4 asks in term 4 (RV-3). What does S3 answer? 1: Yes. It has not voted yet. 2: No',
    ));
  test('the verdict with what lies behind it', () =>
    expect(lessonAnnouncement(opened('explaining'))).toContain(
      'Not quite. You said: No. It was: Yes. It has not voted yet. Common mistake: S3 is still',
    ));
  test('nothing of the answer before', () => expect(lessonAnnouncement(opened('watching'))).not.toContain('Yes'));
});
