import { sum } from 'd3';
import { Button } from '../../kit/controls/index.ts';
import type { SpeakerNotes } from '../../store/presentation/messages.ts';
import type { NotesConnection } from '../../store/presentation/notes-connection.ts';
import { VoteSteppers } from '../../components/question/VoteSteppers.tsx';
import { SubscriptText } from '../../components/text/SubscriptText.tsx';
import styles from './NotesWindow.module.css';
import { notesWindowText } from './text.ts';

// `seen` is the follow-up question, which asks what the class saw happen.
interface Props extends Pick<SpeakerNotes, 'phase' | 'seen'> {
  readonly question: NonNullable<SpeakerNotes['question']>;
  readonly connection: NotesConnection;
  /** Whether the presentation is open and accepts commands. */
  readonly isConnected: boolean;
}

type Options = Props['question']['options'];

/** Names the options as the presentation does: short answers such as "S1" by their text, and others by letters. */
const namesOf = (options: Options): readonly string[] => {
  const areAllShort = options.every(({ text }) => text.length < 4);
  return options.map(({ text }, i) => (areAllShort ? text : notesWindowText.optionLetter(i)));
};

/**
 * Shows the question with its correct answer, which the class can't see yet, the votes for each option, and the
 * follow-up question.
 */
export function QuestionNotes({
  question: { ask: questionText, options, hands: voteCounts },
  seen: followUp,
  phase,
  connection,
  isConnected,
}: Props) {
  const names = namesOf(options);
  const isCounting = phase === 'asking' && isConnected;
  return (
    <section className={styles.card} aria-label={notesWindowText.question}>
      <h2>
        <SubscriptText text={questionText} />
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
      {followUp && (
        <>
          <h2>{notesWindowText.followUp}</h2>
          <p>
            <SubscriptText text={followUp.ask} />
          </p>
          <OptionList options={followUp.options} names={null} voteCounts={null} />
        </>
      )}
    </section>
  );
}

interface ListProps {
  readonly options: Options;
  readonly names: readonly string[] | null;
  readonly voteCounts: readonly number[] | null;
}

function OptionList({ options, names, voteCounts }: ListProps) {
  return (
    <ol className={styles.options}>
      {options.map(({ text, right: isCorrect }, i) => (
        <li key={i}>
          {names && <b>{names[i]}</b>} {names?.[i] !== text && <SubscriptText text={text} />}
          {voteCounts && `: ${notesWindowText.voteCount(voteCounts[i] ?? 0)}`}
          {isCorrect && <b className={styles.right}> ✓ {notesWindowText.correct}</b>}
        </li>
      ))}
    </ol>
  );
}
