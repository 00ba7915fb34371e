import { useEffect, useRef } from 'react';
import { IconButton, icons } from '../../design/controls/index.ts';
import type { Answer } from '../../lessons/types.ts';
import { rulesByBox } from '../../narration/index.ts';
import { actions, type OpenLesson, useStore } from '../../store/index.ts';
import { optionText } from '../../lessons/choices.ts';
import { answerText, rightText } from '../../components/question/answers.ts';
import { selectLesson, stepOf } from '../../components/question/look.ts';
import { words as asking } from '../../components/question/words.ts';
import { unspelt, words as around } from '../../components/text/Prose.tsx';
import { Compare } from '../panel/inspect/Compare.tsx';
import { Answered, Asking, Going, Observing } from './Asking.tsx';
import { Claims } from './Claims.tsx';
import { Ended } from './Ended.tsx';
import { Explaining } from './Explaining.tsx';
import { markPressed, takePressed } from './pressed.ts';
import { Doing, Reading } from './Reading.tsx';
import { words } from './words.ts';
import styles from './Panel.module.css';

const PHASES = {
  going: Going,
  reading: Reading,
  doing: Doing,
  asking: Asking,
  watching: Going,
  observing: Observing,
  replaying: Going,
  explaining: Explaining,
  ended: Ended,
} as const;

/** Where a lesson is read and answered; the picture beside it is what it is about. */
export function LessonPanel() {
  const open = useStore(selectLesson);
  return open && <Opened open={open} />;
}

function Opened({ open }: { readonly open: OpenLesson }) {
  const { lesson, standing } = open;
  const { phase } = standing;
  const other = useStore((state) => state.comparing);
  const scroller = useRef<HTMLDivElement>(null);
  const heading = useRef<HTMLHeadingElement>(null);
  const here = `${lesson.id} ${standing.step} ${phase}`;
  useEffect(() => {
    scroller.current?.scrollTo(0, 0);
    if (useStore.getState().rule !== '') actions.openRule('');
    if (takePressed()) heading.current?.focus({ preventScroll: true });
  }, [here]);
  const step = stepOf(open);
  // Before that a claim would give the answer away.
  const isTold = phase === 'explaining' || (phase === 'reading' && !step.question);
  const Phase = phase === 'ended' && step.question?.open ? Answered : PHASES[phase];
  return (
    <aside className={styles.panel} aria-label={words.panel} onClickCapture={markOwn}>
      <div ref={scroller} className={styles.scroller}>
        <div className={styles.body}>
          <h2 ref={heading} tabIndex={-1} className={styles.kicker}>
            {kickerOf(open)}
          </h2>
          <Phase key={here} open={open} step={step}>
            <RuleCard />
            {step.compare && other !== 0 && <Compare other={other} />}
            {isTold && step.claims?.[0] && <Claims ids={step.claims} />}
          </Phase>
        </div>
      </div>
      <Spoken open={open} />
    </aside>
  );
}

/** What somebody has sent is asked, not taught. */
function kickerOf(open: OpenLesson): string {
  const { phase } = open.standing;
  const isSent = stepOf(open).question?.open;
  return isSent && phase === 'asking'
    ? words.question
    : isSent && phase === 'ended'
      ? words.locked
      : words.kickers[phase];
}

/** What only moves within the step leaves the focus where it is. */
function markOwn({ target }: { readonly target: EventTarget }): void {
  if (target instanceof Element && target.closest('[data-leads]')) markPressed();
}

const RULES = new Map(rulesByBox().flatMap(({ rules }) => rules.map((rule) => [rule.id, rule] as const)));
const close = () => actions.openRule('');

/** The rule whose id was pressed, in one sentence, with its section. */
function RuleCard() {
  const id = useStore((state) => state.rule);
  const rule = id === '' ? undefined : RULES.get(id);
  if (!rule) return null;
  return (
    <section className={styles.rule} aria-live="polite" aria-label={around.openRule(rule.id)}>
      <div>
        <h3>{words.rule(rule.id, rule.section)}</h3>
        <p>{rule.line}</p>
      </div>
      <IconButton look="quiet" label={words.close} onClick={close}>
        <icons.Cross />
      </IconButton>
    </section>
  );
}

/** What a step says, once and politely, to whoever cannot see the panel. */
function Spoken({ open }: { readonly open: OpenLesson }) {
  return (
    <p role="status" className="visually-hidden">
      {unspelt(spokenOf(open))}
    </p>
  );
}

const PICKED: ReadonlySet<Answer['kind']> = new Set<Answer['kind']>(['server', 'message', 'entry']);
const listed = (options: readonly { readonly text: string; readonly detail?: string }[]): string =>
  options.map((option, i) => `${i + 1}: ${optionText(option)}`).join(' ');
const withPeriod = (text: string): string => (text.endsWith('.') ? text : `${text}.`);

export function spokenOf(open: OpenLesson): string {
  const { lesson, standing, verdict, draft } = open;
  const step = stepOf(open);
  const { question, task } = step;
  const kicker = `${kickerOf(open)}.`;
  switch (standing.phase) {
    case 'going':
      return '';
    case 'reading':
      // Of a task that is done the text was heard before.
      return task?.because === undefined ? step.text : `${words.done}. ${task.because}`;
    case 'doing':
      return `${kicker} ${step.text} ${task?.does ?? ''}`;
    case 'asking': {
      // What is picked on the picture is nowhere else heard: the focus stays where it is.
      if (question && draft !== null && PICKED.has(draft.kind))
        return `${words.chosen}: ${answerText(draft, question)}.`;
      const options = question?.prompt.kind === 'choice' ? listed(question.prompt.options) : '';
      return `${kicker} ${step.text} ${question?.ask ?? ''} ${options}`;
    }
    case 'watching':
      return words.watching;
    case 'replaying':
      return words.replaying;
    case 'observing':
      return question?.observe ? `${question.observe.ask} ${listed(question.observe.options)}` : '';
    case 'explaining': {
      if (!question || standing.answer === null) return question?.because ?? '';
      const { wrong = null } = verdict ?? {};
      const said = `${words.youSaid}: ${withPeriod(answerText(standing.answer, question))}`;
      const was = `${words.itWas}: ${withPeriod(rightText(question.prompt))}`;
      if (verdict === null) return `${was} ${question.because}`;
      return wrong === null
        ? `${asking.right}. ${question.because}`
        : `${asking.wrong}. ${said} ${was} ${asking.behind} ${wrong.misconception} ${wrong.because} ${question.because}`;
    }
    case 'ended':
      if (question?.open) return `${kicker} ${words.notTold} ${words.tryIt}`;
      return `${kicker} ${words.goal} ${lesson.goal}`;
  }
}
