import { useEffect } from 'react';
import { Button, icons, ToggleGroup } from '../../kit/controls/index.ts';
import { actions, useStore, type State } from '../../store/index.ts';
import { selectLessonPhase, preferredViewOf } from '../../components/question/lesson-selectors.ts';
import { lessonPlayerText } from '../../views/lesson-player/text.ts';
import { ClockDisplay, SpeedControl, StepButtons } from '../../views/transport/time-controls.tsx';
import transport from '../../views/transport/Transport.module.css';
import { transportText } from '../../views/transport/text.ts';
import styles from './LessonLayout.module.css';

const VIEWS = [
  { value: 'stage', label: lessonPlayerText.stage },
  { value: 'logs', label: lessonPlayerText.logs },
] as const;
/** Whether the run has reached the point where the lesson holds it. */
const selectIsAtLessonStop = ({ playbackLimit, eventCount }: State) =>
  playbackLimit !== null && eventCount >= playbackLimit.events;

/** The reduced playback controls of a lesson. The full controls, with actions, appear only during tasks. */
export function LessonTransport() {
  const hasManualClock = useStore((state) => state.isManualClock);
  const historyView = useStore((state) => state.historyView);
  return (
    <section id="transport" aria-label={transportText.transport} tabIndex={-1} className={transport.transport}>
      <PlayButton />
      <StepButtons />
      <ClockDisplay />
      {!hasManualClock && <SpeedControl />}
      <span className={transport.actions}>
        <Button
          className={styles.spaceTime}
          onClick={() => actions.setHistoryView(historyView === 'timeline' ? 'spaceTime' : 'timeline')}
        >
          {historyView === 'timeline' ? transportText.spaceTime : transportText.backToCluster}
        </Button>
      </span>
    </section>
  );
}

/** The phone version, which also switches the view above the panel. Each step starts with its preferred view. */
export function PhoneLessonTransport() {
  const preferredView = useStore(({ lesson }) => (lesson && preferredViewOf(lesson) === 'logs' ? 'logs' : 'stage'));
  useEffect(() => {
    actions.setPhoneView(preferredView);
  }, [preferredView]);
  return (
    <section id="transport" aria-label={transportText.transport} tabIndex={-1} className={styles.phoneTransport}>
      <PlayButton isPhone />
      <StepButtons />
      <ClockDisplay />
      <ToggleGroup
        label={lessonPlayerText.view}
        choices={VIEWS}
        value={useStore((state) => (state.phoneView === 'logs' ? 'logs' : 'stage'))}
        onChange={actions.setPhoneView}
      />
    </section>
  );
}

function PlayButton({ isPhone = false }: { readonly isPhone?: boolean }) {
  const playing = useStore((state) => state.playing);
  const isAtLessonStop = useStore(selectIsAtLessonStop) && !playing;
  const isQuestionOpen = useStore(selectLessonPhase) === 'asking';
  return (
    <Button
      id="play"
      variant="primary"
      className={transport.play}
      unavailable={isAtLessonStop}
      tooltip={isAtLessonStop && isQuestionOpen ? lessonPlayerText.predictFirst : ''}
      onClick={actions.togglePlay}
    >
      {playing ? <icons.Pause /> : <icons.Play />}
      <span className={isPhone ? 'visually-hidden' : ''}>{playing ? transportText.pause : transportText.play}</span>
    </Button>
  );
}
