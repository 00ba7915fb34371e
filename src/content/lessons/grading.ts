/** Grades the answer to a lesson question, and finds the feedback for a wrong one. */
import type { LessonAnswer, LessonStep, AnswerPrompt } from './types.ts';
import { type AnswerGrade, gradeOption, type WrongAnswerFeedback } from '../../formats/multiple-choice.ts';

/** Returns null if no answer was submitted, if the answer is a class poll, or if the question is ungraded. */
export function gradeAnswer({ question }: LessonStep, answer: LessonAnswer | null): AnswerGrade | null {
  if (question === undefined || question.ungraded || answer === null || answer.kind === 'hands') return null;
  const feedback = feedbackFor(question.prompt, answer);
  return feedback === undefined ? null : { right: feedback === null, wrong: feedback };
}

/** Whether the answer can be submitted: it is of the kind that the prompt expects, and it isn't empty. */
export function isCompleteAnswer(prompt: AnswerPrompt, answer: LessonAnswer | null): answer is LessonAnswer {
  if (answer === null) return false;
  switch (answer.kind) {
    case 'choice':
      return prompt.kind === 'choice' && prompt.answers[answer.option] !== undefined;
    case 'server':
      return prompt.kind === 'server' && answer.servers.length > 0;
    case 'log':
      return prompt.kind === 'log' && /^\s*\d+(\s+\d+)*\s*$/.test(answer.log);
    case 'number':
      return prompt.kind === 'number' && Number.isFinite(answer.number);
    // A class poll (a show of hands) fits any prompt.
    case 'hands':
      return true;
    default:
      return prompt.kind === answer.kind;
  }
}

/** Returns null for a correct answer, and undefined for an answer that doesn't fit the prompt. */
function feedbackFor(prompt: AnswerPrompt, answer: LessonAnswer): WrongAnswerFeedback | null | undefined {
  // `prompt.wrong` has the feedback for specific wrong answers, and `prompt.otherwise` the feedback for all others.
  switch (prompt.kind) {
    case 'choice': {
      const chosenOption = answer.kind === 'choice' ? prompt.answers[answer.option] : undefined;
      return chosenOption && gradeOption(chosenOption).wrong;
    }
    case 'server':
      if (answer.kind !== 'server') return undefined;
      if (isSameSet(answer.servers, prompt.right)) return null;
      return (
        prompt.wrong?.find((wrongAnswer) => isSameSet(answer.servers, [wrongAnswer.answer].flat())) ?? prompt.otherwise
      );
    case 'message': {
      if (answer.kind !== 'message') return undefined;
      const { type, from, to } = answer.message;
      const isRight = prompt.right.some(
        (message) => message.type === type && message.from === from && message.to === to,
      );
      return isRight ? null : prompt.otherwise;
    }
    case 'entry': {
      if (answer.kind !== 'entry') return undefined;
      const isRight = prompt.right.some(({ server, index }) => server === answer.server && index === answer.index);
      return isRight ? null : prompt.otherwise;
    }
    case 'log': {
      if (answer.kind !== 'log') return undefined;
      const typedLog = normalizeLogAnswer(answer.log);
      if (typedLog === normalizeLogAnswer(prompt.right)) return null;
      return (
        prompt.wrong?.find((wrongAnswer) => normalizeLogAnswer(wrongAnswer.answer) === typedLog) ?? prompt.otherwise
      );
    }
    case 'number':
      if (answer.kind !== 'number') return undefined;
      if (answer.number === prompt.right) return null;
      return prompt.wrong?.find((wrongAnswer) => wrongAnswer.answer === answer.number) ?? prompt.otherwise;
  }
}

/** Separates the terms of a typed log with single spaces, as in "1 1 4". */
export const normalizeLogAnswer = (log: string): string => log.trim().split(/\s+/).join(' ');

const isSameSet = (a: readonly number[], b: readonly number[]): boolean =>
  new Set(a).size === new Set(b).size && a.every((item) => b.includes(item));
