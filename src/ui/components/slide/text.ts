import { pluralize } from '../../../narration/index.ts';

export const slideText = {
  step: (step: number, stepCount: number) => `Step ${step} of ${stepCount}`,
  linearizability: 'Linearizability',
  violated: (property: string) => `${property} is violated`,
  correct: 'Correct',
  correctAnswer: (answer: string) => `Correct answer: ${answer}.`,
  answerCount: (n: number) => pluralize(n, 'answer', 'answers'),
  commonMistake: (letter: string) => `Most common mistake (${letter}):`,
  countHandFor: (letter: string) => `Count a hand for ${letter}`,
  logOptionsHint: 'Each number is an entry’s term.',
  countHand: 'Click once for each raised hand',
} as const;
