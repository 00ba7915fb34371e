import { sum } from 'd3';
import { Button } from '../../kit/controls/index.ts';
import type { SpeakerNotes } from '../../store/presentation/messages.ts';
import type { NotesConnection } from '../../store/presentation/notes-connection.ts';
import { VoteSteppers } from '../../components/question/VoteSteppers.tsx';
import { SubscriptText } from '../../components/text/SubscriptText.tsx';
import styles from './NotesWindow.module.css';
import { notesWindowText } from './text.ts';

interface Props extends Pick<SpeakerNotes, 'phase' | 'seen'> {
  readonly question: NonNullable<SpeakerNotes['question']>;
  readonly connection: NotesConnection;
  /** Whether the presentation is open and accepts commands. */
  readonly open: boolean;
}

type Options = Props['question']['options'];

/** Names the options as the presentation does: short answers such as "S1" by their text, and others by letters. */
const namesOf = (options: Options): readonly string[] => {
  const short = options.every(({ text }) => text.length < 4);
  return options.map(({ text }, i) => (short ? text : notesWindowText.letter(i)));
};

/**
 * Shows the question with its correct answer, which the class can't see yet, the votes for each option, and the
 * follow-up question.
 */
export function QuestionNotes({ question: { ask, options, hands }, seen, phase, connection, open }: Props) {
  const names = namesOf(options);
  const isCounting = phase === 'asking' && open;
  return (
    <section className={styles.card} aria-label={notesWindowText.question}>
      <h2>
        <SubscriptText text={ask} />
      </h2>
      <OptionList options={options} names={names} hands={isCounting || sum(hands) === 0 ? null : hands} />
      {isCounting && (
        <>
          <VoteSteppers options={names} hands={hands} onSet={connection.setHandCount} />
          <p className={styles.row}>
            <Button look="primary" onClick={() => connection.sendCommand('reveal')}>
              {notesWindowText.reveal}
            </Button>
            {options.length > 0 && <span role="status">{notesWindowText.total(sum(hands))}</span>}
          </p>
        </>
      )}
      {seen && (
        <>
          <h2>{notesWindowText.followUp}</h2>
          <p>
            <SubscriptText text={seen.ask} />
          </p>
          <OptionList options={seen.options} names={null} hands={null} />
        </>
      )}
    </section>
  );
}

interface ListProps {
  readonly options: Options;
  readonly names: readonly string[] | null;
  readonly hands: readonly number[] | null;
}

function OptionList({ options, names, hands }: ListProps) {
  return (
    <ol className={styles.options}>
      {options.map(({ text, right }, i) => (
        <li key={i}>
          {names && <b>{names[i]}</b>} {names?.[i] !== text && <SubscriptText text={text} />}
          {hands && `: ${notesWindowText.hands(hands[i] ?? 0)}`}
          {right && <b className={styles.right}> ✓ {notesWindowText.right}</b>}
        </li>
      ))}
    </ol>
  );
}
