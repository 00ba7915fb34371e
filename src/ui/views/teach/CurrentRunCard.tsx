import { useId } from 'react';
import { Button, icons } from '../../kit/controls/index.ts';
import { actions, useStore } from '../../store/index.ts';
import { teachText } from './text.ts';
import styles from './Teach.module.css';

/** Returns a handler that goes back to the Playground, the page with the simulation, and then acts on its run. */
const inPlayground = (action: () => void) => () => {
  actions.setPage('run');
  action();
};

function editNotes(): void {
  // Questions are added in the notes editor, which is not available while a lesson is open.
  if (useStore.getState().lesson !== null) actions.leaveLesson();
  actions.pause();
  actions.openPanel('notes');
}

/** The ways to use the Playground's current run in class. */
export function CurrentRunCard() {
  const headingId = useId();
  return (
    <section className={styles.currentRun} aria-labelledby={headingId}>
      <h2 id={headingId}>{teachText.currentRun}</h2>
      <p>{teachText.currentRunHint}</p>
      <div className={styles.buttons}>
        <Button onClick={inPlayground(actions.startPresentation)}>
          <icons.Screen />
          {teachText.presentRun}
        </Button>
        <Button onClick={inPlayground(() => actions.openDialog('qrCode'))}>{teachText.qrCode}</Button>
        <Button onClick={inPlayground(editNotes)}>
          <icons.Plus />
          {teachText.addQuestions}
        </Button>
      </div>
    </section>
  );
}
