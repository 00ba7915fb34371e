import { max, sum } from 'd3';
import { useEffect } from 'react';
import type { LessonQuestion } from '../../../content/lessons/types.ts';
import { Button } from '../../kit/controls/index.ts';
import { actions, type OpenLesson, useStore } from '../../store/index.ts';
import { allowsSeveralServers, correctAnswerText, feedbackText } from '../../components/question/answers.ts';
import { selectLesson, currentLessonStep } from '../../components/question/lesson-selectors.ts';
import { Prose } from '../../components/text/Prose.tsx';
import { pollChoicesFor } from '../../../content/lessons/poll-choices.ts';
import { type AnswerOption, gradeOption, optionText } from '../../../formats/multiple-choice.ts';
import { SubscriptText } from '../../components/text/SubscriptText.tsx';
import { areShortChoices, mostPopularWrongChoice } from './choices.ts';
import styles from './question.module.css';
import { HandCountInput } from './HandCountInput.tsx';
import { projectorText } from './text.ts';

/** A question beside the stage: its answers, then what came of them. */
export function QuestionAside() {
  const lesson = useStore(selectLesson);
  const question = lesson && currentLessonStep(lesson).question;
  const id = lesson ? `${lesson.lesson.id}/${currentLessonStep(lesson).id}` : '';
  useEffect(() => actions.resetHandCount(), [id]);
  useEnterToReveal(lesson?.position.phase === 'asking');
  if (!lesson || !question) return null;
  return (
    <aside className={styles.aside} aria-label={projectorText.aside}>
      <OpenQuestion lesson={lesson} question={question} />
    </aside>
  );
}

/** Whoever has clicked a server of the picture has the focus there: Enter is for the class all the same. */
function useEnterToReveal(asking: boolean): void {
  useEffect(() => {
    if (!asking) return undefined;
    const listen = (event: KeyboardEvent) => {
      const isPlain = event.key === 'Enter' && !event.shiftKey && !event.ctrlKey && !event.altKey && !event.metaKey;
      if (!isPlain || !(event.target instanceof Element && event.target.closest('[data-thing]'))) return;
      event.preventDefault();
      event.stopImmediatePropagation();
      actions.revealAnswer();
    };
    window.addEventListener('keydown', listen, { capture: true });
    return () => window.removeEventListener('keydown', listen, { capture: true });
  }, [asking]);
}

function OpenQuestion({ lesson, question }: { readonly lesson: OpenLesson; readonly question: LessonQuestion }) {
  const size = useStore((state) => state.size);
  const { position, handCounts } = lesson;
  const { text } = currentLessonStep(lesson);
  const choices = pollChoicesFor(question.prompt, size);
  // Of a question that somebody has sent the answer is not known here.
  const revealed = !question.ungraded && (position.phase === 'explaining' || position.phase === 'ended');
  // Whether the outcome is known or not, nobody sees more of the hands than how many there are.
  const counted: readonly number[] = position.answer?.kind === 'hands' ? position.answer.hands : handCounts;
  const missed = mostPopularWrongChoice(choices, counted);
  const feedback = missed && gradeOption(missed).wrong;
  // A note of a scenario tells what is true at its end.
  const isTold = position.phase === 'asking' || (position.phase === 'going' && !lesson.fromScenario);
  return (
    <>
      {isTold && text !== '' && text !== question.text && (
        <p>
          <Prose text={text} plain />
        </p>
      )}
      <h2>
        <Prose
          text={position.phase === 'observing' ? (question.observation?.text ?? projectorText.whatSeen) : question.text}
          plain
        />
      </h2>
      {position.phase === 'asking' && question.prompt.kind === 'server' && allowsSeveralServers(question.prompt) && (
        <p>{projectorText.several}</p>
      )}
      {position.phase === 'observing' ? (
        <Observation question={question} />
      ) : revealed ? (
        <>
          {choices.length > 0 && <Revealed choices={choices} hands={counted} />}
          {choices.length === 0 && (
            <p className={styles.answer}>
              {projectorText.answer}:{' '}
              <b>
                <SubscriptText text={correctAnswerText(question.prompt)} />
              </b>
            </p>
          )}
          <p className={styles.because}>
            <Prose text={question.because} plain />
          </p>
          {missed && feedback && (feedback.misconception !== '' || feedback.because !== '') && (
            <p>
              <Prose text={`${projectorText.mostCommonMistake(optionText(missed))} ${feedbackText(feedback)}`} plain />
            </p>
          )}
        </>
      ) : (
        // On the way to the question there is nothing yet to raise a hand for.
        <Counting
          choices={position.phase === 'going' ? [] : choices}
          open={position.phase === 'asking'}
          total={sum(counted)}
        />
      )}
    </>
  );
}

/** What the class is asked once it has seen it; the clicker goes on by itself. */
function Observation({ question }: { readonly question: LessonQuestion }) {
  const options = question.observation?.answers ?? [];
  return (
    <>
      <ol className={styles.seen}>
        {options.map(({ text }, i) => (
          <li key={i}>
            <Prose text={text} plain />
          </li>
        ))}
      </ol>
      <p>
        <Button look="primary" onClick={actions.presentNext}>
          {projectorText.continue}
        </Button>
      </p>
    </>
  );
}

interface CountingProps {
  readonly choices: readonly AnswerOption[];
  /** Hands are still counted; else the run goes on to what decides. */
  readonly open: boolean;
  readonly total: number;
}

/** The answers as large buttons: one press, one hand. How many chose which nobody sees before it is revealed. */
function Counting({ choices, open, total }: CountingProps) {
  const short = areShortChoices(choices);
  const typing = useStore((state) => state.typingHands);
  return (
    <>
      {open && typing && choices.length > 0 && <HandCountInput choices={choices} />}
      <ol className={styles.options} aria-label={projectorText.options} data-short={short || undefined}>
        {choices.map(({ text, detail = '' }, i) => (
          <li key={i}>
            <button
              type="button"
              aria-label={projectorText.name(open, short ? '' : projectorText.letter(i), optionText({ text, detail }))}
              aria-disabled={!open || undefined}
              // A pointer leaves the focus where it is: the next Enter reveals.
              onMouseDown={(event) => event.preventDefault()}
              onClick={() => open && actions.countHand(i)}
            >
              {!short && <span className={styles.letter}>{projectorText.letter(i)}</span>}
              <span>
                <b>
                  <Prose text={text} plain />
                </b>
                {detail && (
                  <small>
                    <SubscriptText text={detail} />
                  </small>
                )}
              </span>
            </button>
          </li>
        ))}
      </ol>
      <p className={styles.foot}>
        {open ? (
          <>
            <Button look="primary" onClick={actions.revealAnswer}>
              {projectorText.reveal}
            </Button>
            {choices.length > 0 && !typing && (
              <Button onClick={() => actions.setTypingHands(true)}>{projectorText.type}</Button>
            )}
            {total > 0 && (
              <Button aria-label={projectorText.uncount} onClick={actions.undoLastHand}>
                −1
              </Button>
            )}
            {/* The sum after the first answer would be its count. */}
            {choices.length > 0 && !typing && (
              <span role="status">{total === 0 ? projectorText.howToCount : projectorText.total(total)}</span>
            )}
          </>
        ) : (
          <span role="status">{projectorText.watch}</span>
        )}
      </p>
    </>
  );
}

/** The projector has little room, so an option gets its second line only when another option has the same first line. */
function revealedText(choices: readonly AnswerOption[], index: number): string {
  const choice = choices[index]!;
  return choices.some((other) => other !== choice && other.text === choice.text) ? optionText(choice) : choice.text;
}

/** How many chose what, and what was right: told by a tick and a word, not by colour alone. */
function Revealed({
  choices,
  hands,
}: {
  readonly choices: readonly AnswerOption[];
  readonly hands: readonly number[];
}) {
  const most = max(hands) ?? 0;
  const short = areShortChoices(choices);
  return (
    <ul className={styles.histogram} aria-label={projectorText.chart}>
      {choices.map(({ text, detail = '', right = false }, i) => (
        <li key={i} data-right={right || undefined}>
          <span className="visually-hidden">
            {projectorText.bar(optionText({ text, detail }), hands[i] ?? 0, right)}
          </span>
          {!short && (
            <span className={styles.letter} aria-hidden="true">
              {projectorText.letter(i)}
            </span>
          )}
          <span className={styles.bar} aria-hidden="true">
            <span>
              <Prose text={revealedText(choices, i)} plain />
              {right && <b> ✓ {projectorText.right}</b>}
            </span>
            {most > 0 && <i style={{ width: `${(100 * (hands[i] ?? 0)) / most}%` }} />}
          </span>
          <b className={styles.amount} aria-hidden="true">
            {most === 0 ? '' : (hands[i] ?? 0)}
          </b>
        </li>
      ))}
    </ul>
  );
}
