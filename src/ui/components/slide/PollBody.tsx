import { max } from 'd3';
import type { ReactNode } from 'react';
import { pollQuestionText } from '../../../content/lessons/poll-choices.ts';
import type { Slide } from '../../../content/lessons/slides.ts';
import { type AnswerOption, optionText } from '../../../formats/multiple-choice.ts';
import type { Scene } from '../../../workers/simulation/scene/types.ts';
import type { ElementSize } from '../../hooks/use-size.ts';
import { countPictureParts, Picture } from '../picture/Picture.tsx';
import { questionText } from '../question/text.ts';
import { asSentence } from '../text/as-sentence.ts';
import type { TextRun } from './layout.ts';
import styles from './PollBody.module.css';
import { layOutPoll } from './poll-layout.ts';
import { PollOptions } from './PollOptions.tsx';
import { Paragraph } from './SlideFooter.tsx';
import type { OptionControls } from './SlideOptions.tsx';
import { slideText } from './text.ts';

export interface SlidePoll {
  /** The count of each option in each round. It is empty while a round is open, so that it doesn't sway the class. */
  readonly rounds: readonly (readonly number[])[];
  /** The state of the round, and how to join. The answer's slide needs its space for the explanation. */
  readonly panel: ReactNode;
}

interface Props {
  readonly slide: Slide;
  readonly scene: Scene | null;
  readonly choices: readonly AnswerOption[];
  readonly size: ElementSize;
  readonly poll: SlidePoll;
  readonly optionControls: OptionControls | undefined;
  /** The slide's headline, if the header doesn't show it. */
  readonly headline: string;
}

/** Everything below the header of a poll's question or answer: the picture, and the options next to it. */
export function PollBody({ slide, scene, choices, size, poll: { rounds, panel }, optionControls, headline }: Props) {
  const question = slide.question!;
  const isRevealed = slide.kind === 'answer';
  const captions = [slide.caption === question.text ? '' : slide.caption, slide.comparison?.caption];
  const hint = question.prompt.kind === 'log' && !isRevealed ? slideText.logOptionsHint : '';
  const caption = [
    { text: headline && asSentence(headline), isBold: true },
    { text: [...captions, hint].filter(Boolean).join(' ') },
  ];
  const paragraphs = isRevealed
    ? [[{ text: pollQuestionText(question), isBold: true }], ...describeCommonMistake(choices, rounds.at(-1) ?? [])]
    : [];
  const partCount = scene === null ? 0 : countPictureParts(scene);
  const options = choices.map(optionText);
  const layout = layOutPoll({ partCount, caption, paragraphs, options, hasPanel: !isRevealed }, size);
  const { isStacked, pictureColumnWidth, pictureSize, isCaptionBelowPicture, textSize } = layout;
  return (
    <div className={styles.body} data-stacked={isStacked || undefined}>
      {scene !== null && partCount > 0 && (
        <div className={styles.picture} style={{ width: pictureColumnWidth }}>
          <div style={{ flexBasis: pictureSize.height }}>
            <Picture scene={scene} hidesVerdicts={!isRevealed} {...pictureSize} />
          </div>
          {isCaptionBelowPicture && <Paragraph runs={caption} />}
        </div>
      )}
      <div className={styles.answers} style={{ fontSize: textSize }}>
        {(isCaptionBelowPicture ? paragraphs : [caption, ...paragraphs]).map((runs, i) => (
          <Paragraph key={i} runs={runs} />
        ))}
        <PollOptions {...{ choices, rounds, layout, isRevealed }} controls={optionControls} />
      </div>
      {!isRevealed && <div className={styles.panel}>{panel}</div>}
    </div>
  );
}

/** Returns one paragraph about the wrong option with the most answers, or none if there is nothing to say. */
function describeCommonMistake(choices: readonly AnswerOption[], counts: readonly number[]): TextRun[][] {
  const wrongCounts = choices.map(({ right }, i) => (right ? 0 : (counts[i] ?? 0)));
  const highestCount = max(wrongCounts) ?? 0;
  if (highestCount === 0) return [];
  const option = wrongCounts.indexOf(highestCount);
  const { misconception = '', because = '' } = choices[option]!;
  if (misconception === '' && because === '') return [];
  const text = misconception === '' ? because : `“${asSentence(misconception)}”`;
  return [[{ text: slideText.commonMistake(questionText.optionLetter(option)), isBold: true }, { text }]];
}
