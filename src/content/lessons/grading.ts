/** Grades the answer to a lesson question, and finds the feedback for a wrong one. */
import type { LessonAnswer, LessonStep, AnswerPrompt } from './types.ts';
import { type AnswerGrade, gradeOption, type WrongAnswerFeedback } from '../../formats/multiple-choice.ts';

/** Null while nothing is locked in, for a count of hands, and where nobody here knows what is right. */
export function gradeAnswer({ question }: LessonStep, answer: LessonAnswer | null): AnswerGrade | null {
  if (question === undefined || question.ungraded || answer === null || answer.kind === 'hands') return null;
  const wrong = feedbackFor(question.prompt, answer);
  return wrong === undefined ? null : { right: wrong === null, wrong };
}

/** Whether it is an answer that can be locked in: of the right kind, and not empty. */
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
    case 'hands':
      return true;
    default:
      return prompt.kind === answer.kind;
  }
}

/** Null where it is right, undefined where it answers something else. */
function feedbackFor(prompt: AnswerPrompt, answer: LessonAnswer): WrongAnswerFeedback | null | undefined {
  switch (prompt.kind) {
    case 'choice': {
      const chosen = answer.kind === 'choice' ? prompt.answers[answer.option] : undefined;
      return chosen && gradeOption(chosen).wrong;
    }
    case 'server':
      if (answer.kind !== 'server') return undefined;
      if (isSameSet(answer.servers, prompt.right)) return null;
      return prompt.wrong?.find((one) => isSameSet(answer.servers, [one.answer].flat())) ?? prompt.otherwise;
    case 'message': {
      if (answer.kind !== 'message') return undefined;
      const { type, from, to } = answer.message;
      const isRight = prompt.right.some((one) => one.type === type && one.from === from && one.to === to);
      return isRight ? null : prompt.otherwise;
    }
    case 'entry': {
      if (answer.kind !== 'entry') return undefined;
      const isRight = prompt.right.some(({ server, index }) => server === answer.server && index === answer.index);
      return isRight ? null : prompt.otherwise;
    }
    case 'log': {
      if (answer.kind !== 'log') return undefined;
      const given = normalizeLogAnswer(answer.log);
      if (given === normalizeLogAnswer(prompt.right)) return null;
      return prompt.wrong?.find((one) => normalizeLogAnswer(one.answer) === given) ?? prompt.otherwise;
    }
    case 'number':
      if (answer.kind !== 'number') return undefined;
      if (answer.number === prompt.right) return null;
      return prompt.wrong?.find((one) => one.answer === answer.number) ?? prompt.otherwise;
  }
}

/** "1 1 4", however many spaces were typed. */
export const normalizeLogAnswer = (log: string): string => log.trim().split(/\s+/).join(' ');

const isSameSet = (a: readonly number[], b: readonly number[]): boolean =>
  new Set(a).size === new Set(b).size && a.every((one) => b.includes(one));
