/** Steps that ask nothing: one reads, or does something on the picture. */
import { useEffect, useState } from 'react';
import { Button } from '../../kit/controls/index.ts';
import type { SettingId } from '../../../sim/index.ts';
import { actions, catalog, useStore } from '../../store/index.ts';
import { useWorkerQuery } from '../../hooks/use-worker-query.ts';
import { AnswerVerdict } from '../../components/question/AnswerVerdict.tsx';
import { Prose } from '../../components/text/Prose.tsx';
import { SettingRow, settingVerdicts } from '../side-panel/shared/SettingRow.tsx';
import { loadExplanation, LATEST_KEY_EVENT } from '../side-panel/why/explanation.ts';
import { ExplanationView } from '../side-panel/why/WhyTab.tsx';
import { StepFooter, ContinueButton, type LessonPhaseProps } from './StepFooter.tsx';
import { lessonPlayerText } from './text.ts';
import styles from './LessonPanel.module.css';

/** Wall milliseconds until help is offered unasked. */
const PATIENCE = 20_000;

export function ReadingPhase({ open, step: { text, task, why, page }, children }: LessonPhaseProps) {
  // One that was passed over has not come true.
  const done = useStore((state) => state.conditionMet);
  return (
    <>
      {task && done && <AnswerVerdict right label={lessonPlayerText.done} text={task.instruction} />}
      <p className={styles.text}>
        {/* What stood here while it was to be done has been read. */}
        <Prose text={(done && task?.because) || text} />
      </p>
      {why && done && <LastStory />}
      {page && (
        // It lies over the lesson, which stays where it is.
        <p>
          <Button onClick={() => actions.setPage(page)}>{lessonPlayerText.pages[page]}</Button>
        </p>
      )}
      {children}
      <ContinueButton open={open} />
    </>
  );
}

/** What led to what has just been done, as Why? tells it of anything outside of lessons. */
function LastStory() {
  const story = useWorkerQuery(loadExplanation, LATEST_KEY_EVENT);
  if (!story) return null;
  return (
    <section className={styles.proof} aria-labelledby="why" data-story="">
      <h3 id="why">{lessonPlayerText.why}</h3>
      <p className={styles.note}>{lessonPlayerText.whyLater}</p>
      <ExplanationView story={story} at={-1} onJump={(event) => actions.select({ kind: 'event', event })} />
    </section>
  );
}

/** The run is the reader's: something is to be done on the picture, and done it goes on by itself. */
export function TaskPhase({ open: { position }, step: { text, task }, children }: LessonPhaseProps) {
  const [hinted, setHinted] = useState(false);
  useEffect(() => {
    const timer = setTimeout(() => setHinted(true), PATIENCE);
    return () => clearTimeout(timer);
  }, []);
  if (!task) return null;
  return (
    <>
      <p className={styles.text}>
        <Prose text={text} />
      </p>
      <h3 className={styles.ask}>
        <Prose text={task.instruction} />
      </h3>
      {task.settings && <TaskSettings ids={task.settings} />}
      <div role="status">
        {hinted && (
          <p className={styles.hint}>
            <b>{lessonPlayerText.hint}</b> <Prose text={task.hint} />
          </p>
        )}
      </div>
      {children}
      <StepFooter first={position.step === 0}>
        {!hinted && <Button onClick={() => setHinted(true)}>{lessonPlayerText.showHint}</Button>}
        <Button onClick={actions.skipTask}>{lessonPlayerText.skip}</Button>
      </StepFooter>
    </>
  );
}

/** Those that a task needs: the side panel, where all of them are, has given its place to the lesson. */
function TaskSettings({ ids }: { readonly ids: readonly SettingId[] }) {
  const dials = useStore((state) => state.network.dials);
  const said = settingVerdicts(dials);
  return catalog.settings
    .filter(({ id }) => ids.includes(id))
    .map((dial) => <SettingRow key={dial.id} dial={dial} value={dials[dial.id]} verdict={said[dial.id] ?? ''} />);
}
