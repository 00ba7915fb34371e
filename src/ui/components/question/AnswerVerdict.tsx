import type { WrongAnswerFeedback } from '../../../formats/multiple-choice.ts';
import { Prose } from '../text/Prose.tsx';
import { TickOrCross } from './TickOrCross.tsx';
import { questionText } from './text.ts';
import styles from './AnswerVerdict.module.css';

interface Props {
  readonly right: boolean;
  readonly label: string;
  /** The label stands out from the text. */
  readonly strong?: boolean;
  readonly text: string;
}

/** A tick or a cross with what it is about: "You said: S3". */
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

/** What lies behind a wrong answer. */
export function MisconceptionNote({ wrong }: { readonly wrong: WrongAnswerFeedback }) {
  return (
    <div className={styles.mistake}>
      <p>
        <b>{questionText.behind}</b> <Prose text={wrong.misconception} />
      </p>
      <p>
        <Prose text={wrong.because} />
      </p>
    </div>
  );
}
