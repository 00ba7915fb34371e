import { useEffect, useRef } from 'react';
import { IconButton, icons } from '../../kit/controls/index.ts';
import type { LessonAnswer } from '../../../content/lessons/types.ts';
import { rulesByBox } from '../../../narration/index.ts';
import { actions, type OpenLesson, useStore } from '../../store/index.ts';
import { optionText } from '../../../formats/multiple-choice.ts';
import { answerText, correctAnswerText, feedbackText } from '../../components/question/answers.ts';
import { selectLesson, currentLessonStep } from '../../components/question/lesson-selectors.ts';
import { questionText } from '../../components/question/text.ts';
import { proseToPlainText, proseText } from '../../components/text/Prose.tsx';
import { BranchComparison } from '../side-panel/inspect/BranchComparison.tsx';
import { SubscriptText } from '../../components/text/SubscriptText.tsx';
import { AnsweredPhase, QuestionPhase, PlayingPhase, ObservationPhase } from './question-phases.tsx';
import { StepClaims } from './StepClaims.tsx';
import { LessonSummary } from './LessonSummary.tsx';
import { ExplanationPhase } from './ExplanationPhase.tsx';
import { requestPanelFocus, takePanelFocusRequest } from './pending-focus.ts';
import { TaskPhase, ReadingPhase } from './reading-phases.tsx';
import { lessonPlayerText } from './text.ts';
import styles from './LessonPanel.module.css';

const PHASES = {
  going: PlayingPhase,
  reading: ReadingPhase,
  doing: TaskPhase,
  asking: QuestionPhase,
  watching: PlayingPhase,
  observing: ObservationPhase,
  replaying: PlayingPhase,
  explaining: ExplanationPhase,
  ended: LessonSummary,
} as const;

/** Where a lesson is read and answered; the picture beside it is what it is about. */
export function LessonPanel() {
  const open = useStore(selectLesson);
  return open && <Opened open={open} />;
}

function Opened({ open }: { readonly open: OpenLesson }) {
  const { lesson, position } = open;
  const { phase } = position;
  const other = useStore((state) => state.comparedBranch);
  const scroller = useRef<HTMLDivElement>(null);
  const heading = useRef<HTMLHeadingElement>(null);
  const here = `${lesson.id} ${position.step} ${phase}`;
  useEffect(() => {
    scroller.current?.scrollTo(0, 0);
    if (useStore.getState().selectedRule !== '') actions.openRule('');
    if (takePanelFocusRequest()) heading.current?.focus({ preventScroll: true });
  }, [here]);
  const step = currentLessonStep(open);
  // Before that a claim would give the answer away.
  const isTold = phase === 'explaining' || (phase === 'reading' && !step.question);
  const Phase = phase === 'ended' && step.question?.ungraded ? AnsweredPhase : PHASES[phase];
  return (
    <aside className={styles.panel} aria-label={lessonPlayerText.panel} onClickCapture={markOwn}>
      <div ref={scroller} className={styles.scroller}>
        <div className={styles.body}>
          <h2 ref={heading} tabIndex={-1} className={styles.kicker}>
            {kickerOf(open)}
          </h2>
          <Phase key={here} open={open} step={step}>
            <RuleCard />
            {step.compare && other !== 0 && <BranchComparison other={other} />}
            {isTold && step.claims?.[0] && <StepClaims ids={step.claims} />}
          </Phase>
        </div>
      </div>
      <Announcement open={open} />
    </aside>
  );
}

/** What somebody has sent is asked, not taught. */
function kickerOf(open: OpenLesson): string {
  const { phase } = open.position;
  const isSent = currentLessonStep(open).question?.ungraded;
  return isSent && phase === 'asking'
    ? lessonPlayerText.question
    : isSent && phase === 'ended'
      ? lessonPlayerText.submitted
      : lessonPlayerText.kickers[phase];
}

/** What only moves within the step leaves the focus where it is. */
function markOwn({ target }: { readonly target: EventTarget }): void {
  if (target instanceof Element && target.closest('[data-leads]')) requestPanelFocus();
}

const RULES = new Map(rulesByBox().flatMap(({ rules }) => rules.map((rule) => [rule.id, rule] as const)));
const close = () => actions.openRule('');

/** The rule whose id was pressed, in one sentence, with its section. */
function RuleCard() {
  const id = useStore((state) => state.selectedRule);
  const rule = id === '' ? undefined : RULES.get(id);
  if (!rule) return null;
  return (
    <section className={styles.rule} aria-live="polite" aria-label={proseText.openRule(rule.id)}>
      <div>
        <h3>{`${rule.name} (${rule.section}, ${rule.id})`}</h3>
        <p>
          <SubscriptText text={rule.line} />
        </p>
      </div>
      <IconButton look="quiet" label={lessonPlayerText.close} onClick={close}>
        <icons.Cross />
      </IconButton>
    </section>
  );
}

/** What a step says, once and politely, to whoever cannot see the panel. */
function Announcement({ open }: { readonly open: OpenLesson }) {
  return (
    <p role="status" className="visually-hidden">
      {proseToPlainText(lessonAnnouncement(open))}
    </p>
  );
}

const PICKED: ReadonlySet<LessonAnswer['kind']> = new Set<LessonAnswer['kind']>(['server', 'message', 'entry']);
const listed = (options: readonly { readonly text: string; readonly detail?: string }[]): string =>
  options.map((option, i) => `${i + 1}: ${optionText(option)}`).join(' ');
const withPeriod = (text: string): string => (text.endsWith('.') ? text : `${text}.`);

export function lessonAnnouncement(open: OpenLesson): string {
  const { lesson, position, grade, draft } = open;
  const step = currentLessonStep(open);
  const { question, task } = step;
  const kicker = `${kickerOf(open)}.`;
  switch (position.phase) {
    case 'going':
      return '';
    case 'reading':
      // Of a task that is done the text was heard before.
      return task?.because === undefined ? step.text : `${lessonPlayerText.done}. ${task.because}`;
    case 'doing':
      return `${kicker} ${step.text} ${task?.instruction ?? ''}`;
    case 'asking': {
      // What is picked on the picture is nowhere else heard: the focus stays where it is.
      if (question && draft !== null && PICKED.has(draft.kind))
        return `${lessonPlayerText.chosen}: ${answerText(draft, question)}.`;
      const options = question?.prompt.kind === 'choice' ? listed(question.prompt.answers) : '';
      return `${kicker} ${step.text} ${question?.text ?? ''} ${options}`;
    }
    case 'watching':
      return lessonPlayerText.watching;
    case 'replaying':
      return lessonPlayerText.replaying;
    case 'observing':
      return question?.observation ? `${question.observation.text} ${listed(question.observation.answers)}` : '';
    case 'explaining': {
      if (!question || position.answer === null) return question?.because ?? '';
      const { wrong = null } = grade ?? {};
      const said = `${lessonPlayerText.yourAnswer}: ${withPeriod(answerText(position.answer, question))}`;
      const was = `${lessonPlayerText.correctAnswer}: ${withPeriod(correctAnswerText(question.prompt))}`;
      if (grade === null) return `${was} ${question.because}`;
      return wrong === null
        ? `${questionText.right}. ${question.because}`
        : `${questionText.wrong}. ${said} ${was} ${feedbackText(wrong)} ${question.because}`;
    }
    case 'ended':
      if (question?.ungraded) return `${kicker} ${lessonPlayerText.notTold} ${lessonPlayerText.tryIt}`;
      return `${kicker} ${lessonPlayerText.goal} ${lesson.goal}`;
  }
}
