import type { WrongAnswerFeedback } from '../../../formats/multiple-choice.ts';
import { asSentence } from '../text/as-sentence.ts';
import { Prose } from '../text/Prose.tsx';
import { TickOrCross } from './TickOrCross.tsx';
import { questionText } from './text.ts';
import styles from './AnswerVerdict.module.css';

interface Props {
  readonly right: boolean;
  readonly label: string;
  /** Whether the label is bold. */
  readonly strong?: boolean;
  readonly text: string;
}

/** A check mark or a cross, followed by a labeled answer such as "Your answer: S3". */
export function AnswerVerdict({ right, label, strong = false, text }: Props) {
  return (
    <p className={styles.verdict} data-look={right ? 'right' : 'wrong'}>
      <TickOrCross right={right} />
      <span>
        {strong ? <b>{label}:</b> : `${label}:`} <Prose text={text} plain />
      </span>
    </p>
  );
}

/** The misconception behind a wrong answer, and its correction. */
export function MisconceptionNote({ wrong }: { readonly wrong: WrongAnswerFeedback }) {
  return (
    <div className={styles.mistake}>
      {wrong.misconception !== '' && (
        <p>
          <b>{questionText.misconception}</b> <Prose text={asSentence(wrong.misconception)} />
        </p>
      )}
      <p>
        {wrong.misconception !== '' && wrong.because !== '' && <b>{questionText.inFact}</b>}{' '}
        <Prose text={wrong.because} />
      </p>
    </div>
  );
}
