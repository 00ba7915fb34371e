/** Elements that are drawn on top of the presentation. */
import { Button, IconButton, icons } from '../../kit/controls/index.ts';
import { formatClock } from '../../../narration/index.ts';
import { actions, useStore } from '../../store/index.ts';
import { selectLesson } from '../../components/question/lesson-selectors.ts';
import { WhyPanel } from '../side-panel/why/WhyPanel.tsx';
import { SubscriptText } from '../../components/text/SubscriptText.tsx';
import styles from './projector.module.css';
import questionStyles from './question.module.css';
import { useNextLesson } from './use-next-lesson.ts';
import { projectorText } from './text.ts';

/** The current simulated time, shown above the timeline's row labels. */
export function ProjectorClock() {
  return <p className={styles.clock}>{useStore(({ clock }) => `${formatClock(clock)} s`)}</p>;
}

/** The Why? panel. It covers the right side of the presentation, and playback continues next to it. */
export function ProjectorExplanationPanel() {
  if (!useStore((state) => state.isProjectorExplanationOpen)) return null;
  return (
    <section className={styles.why} aria-label={projectorText.why}>
      <div className={styles.whyHead}>
        <h2>{projectorText.why}</h2>
        <IconButton
          label={projectorText.closeWhy}
          variant="quiet"
          onClick={() => actions.setProjectorExplanationOpen(false)}
        >
          <icons.Cross />
        </IconButton>
      </div>
      <WhyPanel />
    </section>
  );
}

/** The card at the end of a lesson, which introduces the next lesson. */
export function ProjectorEnding() {
  const openLesson = useStore(selectLesson);
  return openLesson?.position.phase === 'ended' ? (
    <EndingCard id={openLesson.lesson.id} title={openLesson.lesson.title} />
  ) : null;
}

function EndingCard({ id, title }: { readonly id: string; readonly title: string }) {
  const { next: nextLesson, plan } = useNextLesson(id) ?? {};
  return (
    <section className={styles.ending} aria-label={projectorText.ending.end} role="status">
      <p>
        {projectorText.ending.end}: <SubscriptText text={title} />
        {plan && ` (${projectorText.ending.inPlan(plan.position, plan.total)})`}
      </p>
      {nextLesson && (
        <>
          <h2>
            <SubscriptText text={projectorText.ending.next(nextLesson.title)} />
          </h2>
          <p>
            <SubscriptText text={nextLesson.goal} />
          </p>
          <p className={questionStyles.foot}>
            <Button variant="primary" onClick={actions.presentNext}>
              {projectorText.ending.open}
            </Button>
            {projectorText.ending.keyboardHint}
          </p>
        </>
      )}
      {nextLesson === null && <h2>{projectorText.ending.wasLastLesson}</h2>}
    </section>
  );
}
