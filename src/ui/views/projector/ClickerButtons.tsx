import { type ReactNode, useEffect, useState } from 'react';
import { Button, icons } from '../../kit/controls/index.ts';
import { actions, type OpenLesson, useStore } from '../../store/index.ts';
import { selectLesson } from '../../components/question/lesson-selectors.ts';
import { nextProjectorAction } from './next-action.ts';
import styles from './projector.module.css';
import { useNextLesson } from './use-next-lesson.ts';
import { projectorText } from './text.ts';

/** Back and next buttons, for presenting without a clicker. */
export function ClickerButtons() {
  const openLesson = useStore(selectLesson);
  return (
    <span className={styles.steps}>
      <Button
        variant="headline"
        aria-label={projectorText.back}
        onMouseDown={keepFocus}
        onClick={actions.presentPrevious}
      >
        <icons.ChevronLeft />
      </Button>
      {openLesson?.position.phase === 'ended' ? (
        <NextLesson openLesson={openLesson} />
      ) : (
        <NextStep openLesson={openLesson} />
      )}
    </span>
  );
}

/** Keeps a click from moving the focus, so that Enter still reveals the answer. */
const keepFocus = (event: { preventDefault(): void }) => event.preventDefault();

function Next({ unavailable = false, children }: { readonly unavailable?: boolean; readonly children: ReactNode }) {
  return (
    <Button
      variant="headline"
      className={styles.next}
      unavailable={unavailable}
      onMouseDown={keepFocus}
      onClick={actions.presentNext}
    >
      <span>{children}</span>
      {!unavailable && <icons.ChevronRight />}
    </Button>
  );
}

function NextStep({ openLesson }: { readonly openLesson: OpenLesson | null }) {
  const stopped = useStopped();
  // A press just after a question opens was probably meant to skip ahead, so it must not reveal the answer.
  const questionJustOpened = useStore((state) => state.questionJustOpened);
  const { label, isPlaying, isDisabled } = nextProjectorAction(openLesson, stopped);
  return (
    <Next unavailable={isDisabled || questionJustOpened}>
      {isPlaying && <small>{stopped ? projectorText.next.stopped : projectorText.next.playing}</small>}
      {label}
    </Next>
  );
}

function NextLesson({ openLesson }: { readonly openLesson: OpenLesson }) {
  const isLast = useNextLesson(openLesson.lesson.id)?.next === null;
  return <Next unavailable={isLast}>{isLast ? projectorText.next.end : projectorText.next.lesson}</Next>;
}

/**
 * Playback pauses briefly between the steps of a lesson. Only a pause longer than this many milliseconds counts as
 * stopped.
 */
const STOPPED_DELAY_MS = 400;

/** Whether playback has been stopped, ignoring brief pauses. */
function useStopped(): boolean {
  const playing = useStore((state) => state.playing);
  const [stopped, setStopped] = useState(!playing);
  useEffect(() => {
    const timer = window.setTimeout(() => setStopped(!playing), playing ? 0 : STOPPED_DELAY_MS);
    return () => clearTimeout(timer);
  }, [playing]);
  return stopped;
}
