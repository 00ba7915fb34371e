import {
  correctExplanation,
  gradeOption,
  type MultipleChoiceQuestion,
  type WrongAnswerFeedback,
} from '#formats/multiple-choice.ts';
import { asSentence } from '../text/as-sentence.ts';
import { Prose } from '../text/Prose.tsx';
import { logOptionDrawer } from './drawn-logs.tsx';
import { MarkedOptions } from './OptionCards.tsx';
import { questionText } from './text.ts';
import { VerdictBand } from './VerdictBand.tsx';
import styles from './AnswerFeedback.module.css';

interface Props {
  readonly explanation: string;
  /** Null unless the user gave a wrong answer. */
  readonly mistake: WrongAnswerFeedback | null;
}

/** The true rule. A mistake comes last, so that a small screen never shows it without the rule. */
export function AnswerFeedback({ explanation, mistake }: Props) {
  const { misconception = '', because = '' } = mistake ?? {};
  return (
    <div className={styles.feedback}>
      <p data-explanation="">
        <Prose text={explanation} />
      </p>
      {misconception + because !== '' && (
        <div className={styles.mistake}>
          {misconception !== '' && (
            <p>
              <b>{questionText.misconception}</b> <Prose text={asSentence(misconception)} />
            </p>
          )}
          {because !== '' && (
            <p>
              <b>{misconception === '' ? questionText.whyWrong : questionText.inFact}</b> <Prose text={because} />
            </p>
          )}
        </div>
      )}
    </div>
  );
}

/** All that follows an answer to a question of the quiz. */
export function OptionFeedback({
  question,
  option,
}: {
  readonly question: MultipleChoiceQuestion;
  readonly option: number;
}) {
  const { isCorrect, wrongAnswerFeedback } = gradeOption(question.answers[option]!);
  return (
    <div className={styles.feedback}>
      <VerdictBand isCorrect={isCorrect} />
      <MarkedOptions options={question.answers} chosenIndex={option} drawOption={logOptionDrawer(question)} />
      <AnswerFeedback explanation={correctExplanation(question)} mistake={wrongAnswerFeedback} />
    </div>
  );
}
