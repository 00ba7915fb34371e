import { useRef, useState } from 'react';
import { Button, cx, icons, useTooltip } from '../../kit/controls/index.ts';
import { actions, type OpenLesson, useStore } from '../../store/index.ts';
import { Logo } from '../../components/headline/HeadlineText.tsx';
import { selectLesson } from '../../components/question/lesson-selectors.ts';
import { useSyllabus } from '../../components/question/use-syllabus.ts';
import { isMac, useCopy } from '../../hooks/use-copy.ts';
import { SubscriptText } from '../../components/text/SubscriptText.tsx';
import { requestPanelFocus } from './pending-focus.ts';
import { lessonPlayerText } from './text.ts';
import headline from '../../components/headline/Headline.module.css';
import styles from './LessonHeadline.module.css';

const MENU_ID = 'lesson-menu';
const openLessons = () => actions.setPage('learn');

/** The headline during a lesson, with its title, its progress and the buttons to present or leave it. */
export function LessonHeadline() {
  const openLesson = useStore(selectLesson);
  return openLesson && <OpenLessonHeadline openLesson={openLesson} />;
}

function OpenLessonHeadline({ openLesson }: { readonly openLesson: OpenLesson }) {
  const { lesson, position, isFromScenario } = openLesson;
  const syllabus = useSyllabus();
  const number = (syllabus?.lessons.findIndex(({ id }) => id === lesson.id) ?? -1) + 1;
  const menu = useRef<HTMLDivElement>(null);
  const buttons = (
    <>
      {!isFromScenario && <LinkToStep lesson={lesson.id} step={lesson.steps[position.step]!.id} />}
      <Button variant="headline" onClick={actions.startPresentation}>
        {lessonPlayerText.present}
      </Button>
      {!isFromScenario && (
        <Button variant="headline" onClick={openLessons}>
          {lessonPlayerText.lessons}
        </Button>
      )}
      <Button variant="headline" onClick={actions.leaveLesson}>
        {isFromScenario ? lessonPlayerText.leaveQuestion : lessonPlayerText.leave}
      </Button>
    </>
  );
  return (
    <header className={cx(headline.headline, styles.headline)}>
      <span className={headline.mark}>
        <Logo />
      </span>
      <div className={styles.text}>
        <h1 title={lesson.title}>
          <SubscriptText text={lessonPlayerText.title(number, lesson.title)} />
        </h1>
        {lesson.steps.length > 1 && <p>{lessonPlayerText.stepCounter(position.step + 1, lesson.steps.length)}</p>}
      </div>
      {lesson.steps.length > 1 && <StepBoxes openLesson={openLesson} />}
      <nav className={styles.actions} aria-label={lessonPlayerText.menu}>
        {buttons}
      </nav>
      <Button variant="headline" className={styles.more} popoverTarget={MENU_ID} aria-label={lessonPlayerText.menu}>
        <icons.Hamburger />
      </Button>
      <div
        ref={menu}
        id={MENU_ID}
        popover="auto"
        role="group"
        aria-label={lessonPlayerText.menu}
        className={styles.menu}
        onClick={() => menu.current?.hidePopover()}
      >
        {buttons}
      </div>
    </header>
  );
}

/**
 * A box for each step. Only steps that the user has reached are clickable, so that skipping ahead cannot reveal an
 * answer.
 */
function StepBoxes({ openLesson: { lesson, position } }: { readonly openLesson: OpenLesson }) {
  const progress = useStore((state) => state.progress.lessons)[lesson.id];
  const savedStep = progress?.done
    ? lesson.steps.length - 1
    : lesson.steps.findIndex(({ id }) => id === progress?.step);
  const [furthestVisit, setFurthestVisit] = useState({ lesson: lesson.id, step: 0 });
  const furthestStep = Math.max(savedStep, position.step, furthestVisit.lesson === lesson.id ? furthestVisit.step : 0);
  if (furthestVisit.lesson !== lesson.id || furthestVisit.step < furthestStep)
    setFurthestVisit({ lesson: lesson.id, step: furthestStep });
  return (
    <ol className={styles.boxes} aria-label={lessonPlayerText.steps}>
      {lesson.steps.map(({ id }, i) => (
        <li key={id}>
          <Box step={i} isCurrent={i === position.step} isReached={i <= furthestStep} />
        </li>
      ))}
    </ol>
  );
}

function Box({
  step,
  isCurrent,
  isReached,
}: {
  readonly step: number;
  readonly isCurrent: boolean;
  readonly isReached: boolean;
}) {
  const name = lessonPlayerText.step(step + 1, isCurrent, isReached);
  const { handlers, tooltipElement } = useTooltip(name);
  const go = () => {
    requestPanelFocus();
    actions.goToLessonStep(step);
  };
  return (
    <>
      <button
        type="button"
        className={styles.box}
        aria-label={name}
        aria-current={isCurrent ? 'step' : undefined}
        data-seen={isReached || undefined}
        {...handlers}
        {...(isReached ? { onClick: go } : { 'aria-disabled': true })}
      >
        <i />
      </button>
      {tooltipElement}
    </>
  );
}

/**
 * Copies the link to this step. If the clipboard is unavailable, it shows the link and selects it for manual copying.
 */
function LinkToStep({ lesson, step }: { readonly lesson: string; readonly step: string }) {
  const field = useRef<HTMLInputElement>(null);
  const { copyStatus, copy } = useCopy(field);
  const link = `${actions.getShareBaseUrl()}#lesson/${lesson}/${step}`;
  const copyFailed = copyStatus === 'blocked';
  return (
    <span className={styles.link}>
      <Button variant="headline" onClick={() => void copy(link)}>
        {copyStatus === 'copied' ? lessonPlayerText.copied : lessonPlayerText.link}
      </Button>
      <span role="status" className="visually-hidden">
        {copyStatus === 'copied' && lessonPlayerText.copied}
        {copyFailed && lessonPlayerText.manualCopyHint(isMac())}
      </span>
      <input
        ref={field}
        className={copyFailed ? styles.field : 'visually-hidden'}
        tabIndex={copyFailed ? 0 : -1}
        readOnly
        value={link}
        aria-label={lessonPlayerText.linkField}
        aria-hidden={!copyFailed}
        title={copyFailed ? lessonPlayerText.manualCopyHint(isMac()) : undefined}
      />
    </span>
  );
}
