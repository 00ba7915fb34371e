/** The multiple-choice question that scenario files, links, lessons and the quiz share, and how an answer is graded. */

export interface MultipleChoiceQuestion {
  readonly text: string;
  /** At least one is right, unless the author withholds the solution, as a link for students does. */
  readonly answers: readonly AnswerOption[];
}

export interface AnswerOption {
  readonly text: string;
  /** A second, smaller line with the reasoning behind the option. */
  readonly detail?: string;
  /** Whether the option is correct. Scenario, plan and assignment files store the option with this released name. */
  readonly right?: boolean;
  /** Why this option is right or wrong. */
  readonly because?: string;
  /** For a wrong option: what a reader who chooses it believes. */
  readonly misconception?: string;
}

export interface WrongAnswerFeedback {
  /** What a reader who gives this answer believes: "The servers compare the candidates." */
  readonly misconception: string;
  /** Why the answer is wrong. It is shown first and without the misconception, so it must make sense by itself. */
  readonly because: string;
}

export interface AnswerGrade {
  readonly isCorrect: boolean;
  /** Null if the answer is right. */
  readonly wrongAnswerFeedback: WrongAnswerFeedback | null;
}

type WithAnswers = Pick<MultipleChoiceQuestion, 'answers'>;

export function gradeOption({ right = false, misconception = '', because = '' }: AnswerOption): AnswerGrade {
  return { isCorrect: right, wrongAnswerFeedback: right ? null : { misconception, because } };
}

export const correctOptions = ({ answers }: WithAnswers): readonly AnswerOption[] =>
  answers.filter(({ right }) => right);

/** Why the first right option is right; '' if the question doesn't say. */
export const correctExplanation = (question: WithAnswers): string => correctOptions(question)[0]?.because ?? '';

/** Both lines of an option as one text. Options can share their first line ("No") and differ only in the second. */
export const optionText = ({ text, detail }: AnswerOption): string => (detail ? `${text}. ${detail}` : text);

/** Returns what an author's question still needs, or '' if it is complete. Options without text don't count. */
export function whyQuestionIncomplete({ text, answers }: MultipleChoiceQuestion): string {
  const filledOptions = answers.filter((answer) => answer.text.trim() !== '');
  if (text.trim() === '') return 'Enter the question.';
  if (filledOptions.length < 2) return 'Enter at least two options.';
  return filledOptions.some(({ right }) => right) ? '' : 'Mark at least one of the options as correct.';
}
