import { pluralize } from '../../../narration/index.ts';
import { capitalize } from '../text/as-sentence.ts';

export const slideText = {
  step: (step: number, stepCount: number) => `Step ${step} of ${stepCount}`,
  linearizability: 'Linearizability',
  violated: (property: string) => `${capitalize(property)} is violated`,
  correct: 'Correct',
  correctAnswer: (answer: string) => `Correct answer: ${answer}.`,
  answerCount: (n: number) => pluralize(n, 'answer', 'answers'),
  commonMistake: (letter: string) => `Most common mistake (${letter}):`,
  choose: (letter: string) => `Choose ${letter}`,
  countHandFor: (letter: string) => `Count a hand for ${letter}`,
  logOptionsHint: 'Each number is an entry’s term.',
  countHand: 'Click once for each raised hand',
} as const;
