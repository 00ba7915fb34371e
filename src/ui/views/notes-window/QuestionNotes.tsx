import { sum } from 'd3';
import { Button } from '../../kit/controls/index.ts';
import type { SpeakerNotes } from '../../store/presentation/messages.ts';
import type { NotesConnection } from '../../store/presentation/notes-connection.ts';
import { VoteSteppers } from '../../components/question/VoteSteppers.tsx';
import { questionText } from '../../components/question/text.ts';
import { SubscriptText } from '../../components/text/SubscriptText.tsx';
import styles from './NotesWindow.module.css';
import { notesWindowText } from './text.ts';

interface Props extends Pick<SpeakerNotes, 'phase'> {
  readonly question: NonNullable<SpeakerNotes['question']>;
  readonly connection: NotesConnection;
  /** Whether the presentation is open and accepts commands. */
  readonly isConnected: boolean;
}

type Options = Props['question']['options'];

/** Shows the question with its correct answer and explanation, which the class can't see yet, and the hand counts. */
export function QuestionNotes({
  question: { ask, options, hands: voteCounts, because },
  phase,
  connection,
  isConnected,
}: Props) {
  const names = options.map((_, i) => questionText.optionLetter(i));
  const isCounting = phase === 'asking' && isConnected;
  return (
    <section className={styles.card} aria-label={notesWindowText.question}>
      <h2>
        <SubscriptText text={ask} />
      </h2>
      <OptionList
        options={options}
        names={names}
        voteCounts={isCounting || sum(voteCounts) === 0 ? null : voteCounts}
      />
      {isCounting && (
        <>
          <VoteSteppers options={names} voteCounts={voteCounts} onCountChange={connection.setHandCount} />
          <p className={styles.row}>
            <Button variant="primary" onClick={() => connection.sendCommand('reveal')}>
              {notesWindowText.reveal}
            </Button>
            {options.length > 0 && <span role="status">{notesWindowText.total(sum(voteCounts))}</span>}
          </p>
        </>
      )}
      {because !== '' && (
        <>
          <h2>{notesWindowText.explanation}</h2>
          <p>
            <SubscriptText text={because} />
          </p>
        </>
      )}
    </section>
  );
}

interface ListProps {
  readonly options: Options;
  readonly names: readonly string[];
  readonly voteCounts: readonly number[] | null;
}

function OptionList({ options, names, voteCounts }: ListProps) {
  return (
    <ol className={styles.options}>
      {options.map(({ text, right: isCorrect }, i) => (
        <li key={i}>
          <b>{names[i]}</b> <SubscriptText text={text} />
          {voteCounts && `: ${notesWindowText.answerCount(voteCounts[i] ?? 0)}`}
          {isCorrect && <b className={styles.right}> ✓ {notesWindowText.correct}</b>}
        </li>
      ))}
    </ol>
  );
}
