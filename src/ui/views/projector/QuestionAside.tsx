import { max, sum } from 'd3';
import { useEffect } from 'react';
import type { LessonQuestion } from '../../../content/lessons/types.ts';
import { Button } from '../../kit/controls/index.ts';
import { actions, type OpenLesson, useStore } from '../../store/index.ts';
import { correctAnswerText, feedbackText } from '../../components/question/answers.ts';
import { selectLesson, currentLessonStep } from '../../components/question/lesson-selectors.ts';
import { Prose } from '../../components/text/Prose.tsx';
import { allowsSeveralServers, pollChoicesFor } from '../../../content/lessons/poll-choices.ts';
import { type AnswerOption, gradeOption, optionText } from '../../../formats/multiple-choice.ts';
import { SubscriptText } from '../../components/text/SubscriptText.tsx';
import { areShortChoices, mostPopularWrongChoice } from './choices.ts';
import styles from './question.module.css';
import { HandCountInput } from './HandCountInput.tsx';
import { projectorText } from './text.ts';

/** The panel next to the cluster view that shows a question's options, and later the results of the poll. */
export function QuestionAside() {
  const lesson = useStore(selectLesson);
  const question = lesson && currentLessonStep(lesson).question;
  const id = lesson ? `${lesson.lesson.id}/${currentLessonStep(lesson).id}` : '';
  useEffect(() => actions.resetHandCount(), [id]);
  useEnterToReveal(lesson?.position.phase === 'asking');
  if (!lesson || !question) return null;
  return (
    <aside className={styles.aside} aria-label={projectorText.questionPanel}>
      <OpenQuestion lesson={lesson} question={question} />
    </aside>
  );
}

/**
 * Makes Enter reveal the answer even when a click has moved the focus to an object in the cluster view (`data-thing`),
 * such as a server.
 */
function useEnterToReveal(isAsking: boolean): void {
  useEffect(() => {
    if (!isAsking) return undefined;
    const onKeyDown = (event: KeyboardEvent) => {
      const isPlain = event.key === 'Enter' && !event.shiftKey && !event.ctrlKey && !event.altKey && !event.metaKey;
      if (!isPlain || !(event.target instanceof Element && event.target.closest('[data-thing]'))) return;
      event.preventDefault();
      event.stopImmediatePropagation();
      actions.revealAnswer();
    };
    window.addEventListener('keydown', onKeyDown, { capture: true });
    return () => window.removeEventListener('keydown', onKeyDown, { capture: true });
  }, [isAsking]);
}

function OpenQuestion({ lesson, question }: { readonly lesson: OpenLesson; readonly question: LessonQuestion }) {
  const size = useStore((state) => state.serverCount);
  const { position, handCounts } = lesson;
  const { text } = currentLessonStep(lesson);
  const choices = pollChoicesFor(question.prompt, size);
  // A question from a shared link has no correct answer to reveal.
  const isRevealed = !question.isUngraded && (position.phase === 'explaining' || position.phase === 'ended');
  // Until the answer is revealed, the class sees only the total of these counts.
  const votes: readonly number[] = position.answer?.kind === 'classPoll' ? position.answer.voteCounts : handCounts;
  const commonMistake = mostPopularWrongChoice(choices, votes);
  const feedback = commonMistake && gradeOption(commonMistake).wrongAnswerFeedback;
  // A scenario's note describes the state at its step, so hide the note while the run is still playing toward that step.
  const showsStepText = position.phase === 'asking' || (position.phase === 'movingToStep' && !lesson.isFromScenario);
  return (
    <>
      {showsStepText && text !== '' && text !== question.text && (
        <p>
          <Prose text={text} isInsideControl />
        </p>
      )}
      <h2>
        <Prose
          text={
            position.phase === 'observing'
              ? (question.observationQuestion?.text ?? projectorText.observationPrompt)
              : question.text
          }
          isInsideControl
        />
      </h2>
      {position.phase === 'asking' && question.prompt.kind === 'server' && allowsSeveralServers(question.prompt) && (
        <p>{projectorText.severalServersHint}</p>
      )}
      {position.phase === 'observing' ? (
        <Observation question={question} />
      ) : isRevealed ? (
        <>
          {choices.length > 0 && <PollResults choices={choices} voteCounts={votes} />}
          {choices.length === 0 && (
            <p className={styles.answer}>
              {projectorText.correctAnswer}:{' '}
              <b>
                <SubscriptText text={correctAnswerText(question.prompt)} />
              </b>
            </p>
          )}
          <p className={styles.because}>
            <Prose text={question.because} isInsideControl />
          </p>
          {commonMistake && feedback && (feedback.misconception !== '' || feedback.because !== '') && (
            <p>
              <Prose
                text={`${projectorText.mostCommonMistake(optionText(commonMistake))} ${feedbackText(feedback)}`}
                isInsideControl
              />
            </p>
          )}
        </>
      ) : (
        // Hide the options until playback reaches the question.
        <VoteButtons
          choices={position.phase === 'movingToStep' ? [] : choices}
          isCounting={position.phase === 'asking'}
          total={sum(votes)}
        />
      )}
    </>
  );
}

/** Asks the class what happened. No answer is entered: the presenter just continues. */
function Observation({ question }: { readonly question: LessonQuestion }) {
  const options = question.observationQuestion?.answers ?? [];
  return (
    <>
      <ol className={styles.observations}>
        {options.map(({ text }, i) => (
          <li key={i}>
            <Prose text={text} isInsideControl />
          </li>
        ))}
      </ol>
      <p>
        <Button variant="primary" onClick={actions.presentNext}>
          {projectorText.continue}
        </Button>
      </p>
    </>
  );
}

interface VoteButtonsProps {
  readonly choices: readonly AnswerOption[];
  /** Whether votes are still being counted. It is false during playback. */
  readonly isCounting: boolean;
  readonly total: number;
}

/**
 * Shows the options as large buttons that each add one vote. The count for each option stays hidden until the answer is
 * revealed.
 */
function VoteButtons({ choices, isCounting, total }: VoteButtonsProps) {
  const hasShortChoices = areShortChoices(choices);
  const isTyping = useStore((state) => state.isTypingHandCounts);
  return (
    <>
      {isCounting && isTyping && choices.length > 0 && <HandCountInput choices={choices} />}
      <ol className={styles.options} aria-label={projectorText.options} data-short={hasShortChoices || undefined}>
        {choices.map(({ text, detail = '' }, i) => (
          <li key={i}>
            <button
              type="button"
              aria-label={projectorText.voteButtonLabel(
                isCounting,
                hasShortChoices ? '' : projectorText.optionLetter(i),
                optionText({ text, detail }),
              )}
              aria-disabled={!isCounting || undefined}
              // Keep a click from moving the focus, so that Enter still reveals the answer.
              onMouseDown={(event) => event.preventDefault()}
              onClick={() => isCounting && actions.countHand(i)}
            >
              {!hasShortChoices && <span className={styles.letter}>{projectorText.optionLetter(i)}</span>}
              <span>
                <b>
                  <Prose text={text} isInsideControl />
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
        {isCounting ? (
          <>
            <Button variant="primary" onClick={actions.revealAnswer}>
              {projectorText.reveal}
            </Button>
            {choices.length > 0 && !isTyping && (
              <Button onClick={() => actions.setTypingHandCounts(true)}>{projectorText.typeCounts}</Button>
            )}
            {total > 0 && (
              <Button aria-label={projectorText.undoVote} onClick={actions.undoLastHand}>
                −1
              </Button>
            )}
            {/* Hide the total during typing, because it would reveal the first option's count. */}
            {choices.length > 0 && !isTyping && (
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

/**
 * A bar chart of the votes. The correct answer has a check mark and a label, so that it isn't identified only by color.
 */
function PollResults({
  choices,
  voteCounts,
}: {
  readonly choices: readonly AnswerOption[];
  readonly voteCounts: readonly number[];
}) {
  const maxCount = max(voteCounts) ?? 0;
  const hasShortChoices = areShortChoices(choices);
  return (
    <ul className={styles.histogram} aria-label={projectorText.chart}>
      {choices.map(({ text, detail = '', right = false }, i) => (
        <li key={i} data-right={right || undefined}>
          <span className="visually-hidden">
            {projectorText.resultBarLabel(optionText({ text, detail }), voteCounts[i] ?? 0, right)}
          </span>
          {!hasShortChoices && (
            <span className={styles.letter} aria-hidden="true">
              {projectorText.optionLetter(i)}
            </span>
          )}
          <span className={styles.bar} aria-hidden="true">
            <span>
              <Prose text={revealedText(choices, i)} isInsideControl />
              {right && <b> ✓ {projectorText.correct}</b>}
            </span>
            {maxCount > 0 && <i style={{ width: `${(100 * (voteCounts[i] ?? 0)) / maxCount}%` }} />}
          </span>
          <b className={styles.amount} aria-hidden="true">
            {maxCount === 0 ? '' : (voteCounts[i] ?? 0)}
          </b>
        </li>
      ))}
    </ul>
  );
}
