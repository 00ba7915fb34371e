import { pluralize } from '../../../narration/index.ts';
import { questionText } from '../../components/question/text.ts';

export const projectorText = {
  presentation: 'Presentation',
  showQrCode: 'Show QR code',
  back: 'Back',
  /** The labels of the next button, by action. */
  next: {
    event: 'Next event',
    step: 'Next step',
    finish: 'Finish',
    skipTask: 'Skip task',
    skipAhead: 'Skip ahead',
    watch: 'Watch',
    resume: 'Continue',
    lesson: 'Next lesson',
    end: 'End',
    playing: 'Playing',
    stopped: 'Paused',
  },
  logs: 'Logs',
  notes: 'Notes',
  leave: 'Exit',
  optionLetter: questionText.optionLetter,
  questionPanel: 'Question for the class',
  options: 'Answers',
  /** The accessible name of an answer's button in a poll. */
  voteButtonLabel: (isCounting: boolean, letter: string, text: string) =>
    `${letter === '' ? '' : `${letter}: `}${text}${isCounting ? '. Add one vote.' : ''}`,
  howToCount: 'Click an answer once for each raised hand.',
  typeCounts: 'Type counts',
  votesFor: (answer: string) => `Votes for ${answer}`,
  thenPressEnter: 'then press Enter',
  severalServersHint: 'The answer may include several servers. Raise your hand for each server that you would choose.',
  total: (n: number) => pluralize(n, 'vote', 'votes'),
  undoVote: 'Undo last vote',
  reveal: 'Reveal',
  watch: 'Watch what happens.',
  observationPrompt: 'What did you see?',
  continue: 'Continue',
  correct: 'Correct',
  resultBarLabel: (text: string, n: number, right: boolean) =>
    `${text}, ${pluralize(n, 'vote', 'votes')}${right ? ', correct' : ''}`,
  chart: 'Votes for each answer',
  correctAnswer: 'Correct answer',
  mostCommonMistake: (text: string) => `The most common wrong answer was “${text}”.`,
  blank: 'The screen is blank. Press any key to show it again.',
  why: 'Why?',
  closeWhy: 'Close explanation',
  ending: {
    end: 'Lesson complete',
    next: (title: string) => `Next: ${title}`,
    open: 'Start lesson',
    keyboardHint: 'You can also press Page Down.',
    wasLastLesson: 'That was the last lesson.',
    inPlan: (at: number, total: number) => `lesson ${at} of ${total} in the lesson plan`,
  },
} as const;
