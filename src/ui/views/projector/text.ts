/** Every word in the presentation that is not the run's or the lesson's own. */
import { pluralize } from '../../../narration/index.ts';
import { questionText } from '../../components/question/text.ts';

export const projectorText = {
  presentation: 'Presentation',
  showCode: 'Show QR',
  back: 'Back',
  /** What the next press does. */
  next: {
    event: 'Next event',
    step: 'Next step',
    finish: 'Finish',
    skipTask: 'Skip task',
    skipAhead: 'Skip ahead',
    watch: 'Watch',
    playOn: 'Play on',
    lesson: 'Next lesson',
    end: 'The end',
    plays: 'Playing',
    stopped: 'Stopped',
  },
  logs: 'Logs',
  notes: 'Notes',
  leave: 'Leave',
  letter: questionText.letter,
  aside: 'Question for the class',
  options: 'Answers',
  /** Of the button that an answer is while hands are counted. */
  name: (counts: boolean, letter: string, text: string) =>
    `${letter === '' ? '' : `${letter}: `}${text}${counts ? '. Count one hand.' : ''}`,
  howToCount: 'Press an answer once for each hand.',
  type: 'Type the hands',
  typed: (answer: string) => `Hands for ${answer}`,
  typedThen: 'then Enter',
  several: 'It may be more than one: raise a hand for each.',
  total: (n: number) => pluralize(n, 'hand', 'hands'),
  uncount: 'Take the last hand back',
  reveal: 'Reveal',
  watch: 'Watch what happens.',
  whatSeen: 'What did you see?',
  goOn: 'Go on',
  right: 'Right',
  bar: (text: string, n: number, right: boolean) =>
    `${text}, ${pluralize(n, 'hand', 'hands')}${right ? ', right' : ''}`,
  chart: 'Hands for each answer',
  answer: 'The answer',
  behind: (text: string) => `Behind “${text}”:`,
  blank: 'The screen is blank. Press any key to show it again.',
  why: 'Why?',
  closeWhy: 'Close Why?',
  ending: {
    end: 'End of the lesson',
    next: (title: string) => `Next: ${title}`,
    open: 'Open it',
    how: 'One more Page Down does it, too.',
    last: 'This is the end.',
    inPlan: (at: number, of: number) => `${at} of ${of} of the plan`,
  },
} as const;
