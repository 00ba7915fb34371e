/** What a screen reader says when a lesson's step or phase changes. */
import { fullTextOf, standaloneTextOf } from '#content/lessons/slides.ts';
import type { LessonAnswer, LessonStep } from '#content/lessons/types.ts';
import { optionText } from '#formats/multiple-choice.ts';
import { answerText, correctAnswerText, feedbackText } from '#ui/components/question/answers.ts';
import { currentLessonStep } from '#ui/components/question/lesson-selectors.ts';
import { questionText } from '#ui/components/question/text.ts';
import type { OpenLesson } from '#ui/store/index.ts';
import { lessonPlayerText } from './text.ts';

/** A part of a question's outcome has its own text. */
export const shownStepOf = (openLesson: OpenLesson): LessonStep => ({
  ...currentLessonStep(openLesson),
  text: fullTextOf(openLesson.lesson, openLesson.position),
});

const SELECTABLE_ANSWER_KINDS: ReadonlySet<LessonAnswer['kind']> = new Set<LessonAnswer['kind']>([
  'server',
  'message',
  'entry',
]);
const letteredList = (options: readonly { readonly text: string; readonly detail?: string }[]): string =>
  options.map((option, i) => `${questionText.optionLetter(i)}: ${optionText(option)}`).join(' ');
const withPeriod = (text: string): string => (text.endsWith('.') ? text : `${text}.`);

export function lessonAnnouncement(openLesson: OpenLesson): string {
  const { lesson, position, grade, answerDraft } = openLesson;
  const { question } = currentLessonStep(openLesson);
  const text = standaloneTextOf(lesson, position);
  switch (position.phase) {
    case 'movingToStep':
      return '';
    case 'reading':
    case 'doingTask':
      return text;
    case 'asking': {
      // Selecting an answer in the picture doesn't move the focus, so the selection must be announced.
      if (question && answerDraft !== null && SELECTABLE_ANSWER_KINDS.has(answerDraft.kind))
        return `${lessonPlayerText.chosen}: ${answerText(answerDraft, question)}.`;
      const options = question?.prompt.kind === 'choice' ? letteredList(question.prompt.answers) : '';
      return `${lessonPlayerText.question}. ${text} ${question?.text ?? ''} ${options}`;
    }
    case 'playingOutcome':
      return lessonPlayerText.playingOutcome;
    case 'explaining': {
      if (!question || position.answer === null) return question?.because ?? '';
      const { wrongAnswerFeedback: mistake = null } = grade ?? {};
      const yourAnswer = `${lessonPlayerText.yourAnswer}: ${withPeriod(answerText(position.answer, question))}`;
      const correctAnswer = `${questionText.correctAnswer}: ${withPeriod(correctAnswerText(question.prompt))}`;
      if (grade === null) return `${correctAnswer} ${question.because}`;
      return mistake === null
        ? `${questionText.correct}. ${question.because}`
        : `${questionText.incorrect}. ${yourAnswer} ${correctAnswer} ${question.because} ${feedbackText(mistake)}`;
    }
    case 'ended':
      return `${lessonPlayerText.submitted}. ${lessonPlayerText.noCorrectAnswer} ${lessonPlayerText.continueRunHint}`;
  }
}
