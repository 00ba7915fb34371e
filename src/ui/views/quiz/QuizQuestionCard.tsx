import { type KeyboardEvent, useEffect, useRef, useState } from 'react';
import { Button, icons } from '../../kit/controls/index.ts';
import {
  correctExplanation,
  correctOptions,
  gradeOption,
  type MultipleChoiceQuestion,
  optionText,
} from '../../../formats/multiple-choice.ts';
import type { DueQuizItem } from '../../store/index.ts';
import { OptionCards } from '../../components/question/OptionCards.tsx';
import { MisconceptionNote, AnswerVerdict } from '../../components/question/AnswerVerdict.tsx';
import { questionText } from '../../components/question/text.ts';
import { Prose } from '../../components/text/Prose.tsx';
import { QuizRuleCard } from './QuizRuleCard.tsx';
import { quizText } from './text.ts';
import styles from './Quiz.module.css';

interface Props {
  readonly question: DueQuizItem;
  /** "Question 2 of 6". */
  readonly place: string;
  /** The option that was locked in; -1 before. */
  readonly given: number;
  /** What is said below it; '' for nothing. */
  readonly note: string;
  /** What comes next, as a button says it. */
  readonly next: string;
  readonly onAnswer: (option: number) => void;
  readonly onNext: () => void;
  /** Null at the first one. */
  readonly onPrevious: (() => void) | null;
  readonly onProof: () => void;
}

/** One question: choose, lock in, and see what lies behind the answer. Digits choose, Enter locks in and goes on. */
export function QuizQuestionCard({ question, place, given, note, next, onAnswer, onNext, onPrevious, onProof }: Props) {
  const [chosen, setChosen] = useState(-1);
  const isLocked = given >= 0;
  const heading = useRef<HTMLHeadingElement>(null);
  const { text, answers } = question.asked;
  useEffect(() => heading.current?.focus(), []);

  const lockIn = () => {
    if (chosen >= 0) onAnswer(chosen);
  };
  const onKeyDown = (event: KeyboardEvent) => {
    if (event.altKey || event.ctrlKey || event.metaKey || event.repeat) return;
    const digit = Number(event.key);
    const onButton = event.target instanceof HTMLButtonElement;
    if (!isLocked && digit >= 1 && digit <= answers.length) setChosen(digit - 1);
    else if (event.key === 'Enter' && !onButton) (isLocked ? onNext : lockIn)();
    else return;
    event.preventDefault();
  };
  return (
    <section className={styles.asked} aria-labelledby="question" onKeyDown={onKeyDown}>
      <p className={styles.place}>{place}</p>
      <h2 ref={heading} id="question" tabIndex={-1}>
        <Prose text={text} plain />
      </h2>
      {isLocked ? (
        <Answered asked={question.asked} chosen={given} />
      ) : (
        <OptionCards options={answers} chosen={chosen} onChoose={setChosen} />
      )}
      <div className={styles.acts}>
        {isLocked ? (
          <>
            <Button look="primary" onClick={onNext}>
              {next}
            </Button>
            <Button onClick={onProof}>
              <icons.Play />
              {quizText.proof}
            </Button>
          </>
        ) : (
          <>
            <Button look="primary" unavailable={chosen < 0} aria-describedby="to-do" onClick={lockIn}>
              {quizText.submit}
            </Button>
            <Button onClick={onNext}>{next}</Button>
          </>
        )}
        {onPrevious && <Button onClick={onPrevious}>{quizText.previous}</Button>}
      </div>
      {/* Below the buttons, and always there: nothing moves when an answer is chosen. */}
      {!isLocked && (
        <p id="to-do" className={styles.small}>
          {chosen < 0 ? quizText.chooseFirst : quizText.thenSubmit}
        </p>
      )}
      {note !== '' && <p className={styles.small}>{note}</p>}
    </section>
  );
}

/** What was answered beside what is so, what lies behind a wrong answer, and why the right one is right. */
function Answered({ asked, chosen }: { readonly asked: MultipleChoiceQuestion; readonly chosen: number }) {
  const verdict = useRef<HTMLDivElement>(null);
  const given = asked.answers[chosen]!;
  const { wrong } = gradeOption(given);
  const right = correctOptions(asked).map(optionText);
  // The options, one of which had the focus, are gone; what took their place is what is to be read.
  useEffect(() => verdict.current?.focus(), []);
  return (
    <div ref={verdict} className={styles.verdict} tabIndex={-1}>
      <AnswerVerdict
        right={!wrong}
        label={wrong ? questionText.wrong : questionText.right}
        strong
        text={optionText(given)}
      />
      {wrong && <MisconceptionNote wrong={wrong} />}
      {wrong &&
        right.map((option) => <AnswerVerdict key={option} right label={quizText.correctAnswer} strong text={option} />)}
      <div>
        <p>
          <Prose text={correctExplanation(asked)} />
        </p>
        <QuizRuleCard />
      </div>
    </div>
  );
}
