import { range } from 'd3';
import { type PointerEvent, useLayoutEffect, useMemo, useRef } from 'react';
import { useSize } from '../../hooks/use-size.ts';
import { onAnimationFrame, wakeAnimationLoop } from '../../kit/animation-loop.ts';
import { timeSliderProps } from '../../components/time-axis/time-slider.ts';
import { Button, IconButton, icons } from '../../kit/controls/index.ts';
import { overviewSpan } from '../../geometry/timeline/overview.ts';
import { formatClock } from '../../../narration/core/numbers.ts';
import { actions, live, useStore, type State } from '../../store/index.ts';
import { RunThumbnail } from '../../views/spacetime/MiniMap.tsx';
import styles from './EmbedLayout.module.css';
import { OpenLink } from './OpenLink.tsx';
import { isRunEmpty, isPlaybackOver } from './playback.ts';
import { embedText } from './text.ts';

/** The playback controls and timeline of a run that is embedded in another page, with a link to the full app. */
export function EmbedPlaybackControls({ onPlay }: { readonly onPlay: () => void }) {
  const playing = useStore((state) => state.playing);
  const clock = `${formatClock(useStore((state) => state.currentTime))} s`;
  const isOver = useStore(isPlaybackOver);
  const isEmpty = useStore(isRunEmpty);
  const playLabel = playing ? embedText.pause : embedText.play;
  return (
    <section id="playback" className={styles.playback} aria-label={embedText.region}>
      <Button
        id="play"
        variant="primary"
        className={styles.play}
        unavailable={isEmpty}
        aria-label={isEmpty ? embedText.nothingToPlay : playLabel}
        tooltip={isEmpty ? embedText.nothingToPlay : ''}
        onClick={onPlay}
      >
        {playing ? <icons.Pause /> : <icons.Play />}
        {playLabel}
      </Button>
      <IconButton label={embedText.stepBack} onClick={actions.stepBack}>
        <icons.StepBack />
      </IconButton>
      <IconButton
        label={isOver ? embedText.stepUnavailable : embedText.step}
        unavailable={isOver}
        onClick={actions.step}
      >
        <icons.StepForward />
      </IconButton>
      <EmbedTimeline />
      <span className={styles.clock} translate="no">
        {clock}
      </span>
      <OpenLink className={styles.open} label={embedText.openIn(clock)}>
        {embedText.open}
      </OpenLink>
    </section>
  );
}

/** The size to use until the element has been measured. */
const FALLBACK_SIZE = { width: 220, height: 292 };

/** Pixels above the first row and below the last. */
const VERTICAL_PADDING = 3;
const MAX_ROW_HEIGHT = 11;
/** The timeline's shortest span in microseconds, if the user chose each event. An event then takes 1 ms. */
const MIN_MANUAL_CLOCK_SPAN = 12_000;

const selectSpan = ({ recordedEnd, currentTime, isManualClock }: State) =>
  overviewSpan(Math.max(recordedEnd.now, currentTime), isManualClock ? MIN_MANUAL_CLOCK_SPAN : undefined);

/** A thumbnail of the whole run that also serves as the time slider. */
function EmbedTimeline() {
  const element = useRef<HTMLDivElement>(null);
  const { width, height } = useSize(element, FALLBACK_SIZE);
  const serverCount = useStore((state) => state.serverCount);
  const span = useStore(selectSpan);
  // The minimum of 1 keeps the slider's range from being empty.
  const end = useStore((state) => Math.max(state.recordedEnd.now, state.currentTime, 1));
  const currentTime = useStore((state) => state.currentTime);
  const serverIds = useMemo(() => range(1, serverCount + 1), [serverCount]);
  const rowHeight = Math.min(MAX_ROW_HEIGHT, (height - 2 * VERTICAL_PADDING) / Math.max(1, serverCount));
  const pixelsPerMicrosecond = width / span;
  const playheadRef = usePlayhead(pixelsPerMicrosecond);
  const positionText = embedText.position(formatClock(currentTime), formatClock(end));
  return (
    <div
      ref={element}
      className={styles.timeline}
      {...timeSliderProps({ label: embedText.timeline, currentTime, end, positionText })}
      {...useDrag(pixelsPerMicrosecond)}
    >
      {rowHeight > 0 && (
        <RunThumbnail
          ids={serverIds}
          width={width}
          rowHeight={rowHeight}
          verticalPadding={VERTICAL_PADDING}
          endTime={end}
          scale={pixelsPerMicrosecond}
        />
      )}
      <i ref={playheadRef} className={styles.now} />
    </div>
  );
}

/** Moves the playhead, and the overlay that dims the future, with a transform instead of a render. */
function usePlayhead(pixelsPerMicrosecond: number) {
  const playheadRef = useRef<HTMLElement>(null);
  useLayoutEffect(() => {
    const move = () => {
      if (playheadRef.current)
        playheadRef.current.style.transform = `translateX(${Math.round(live.playhead * pixelsPerMicrosecond)}px)`;
      return live.playing;
    };
    move();
    const unsubscribers = [onAnimationFrame(move), useStore.subscribe(wakeAnimationLoop)];
    return () => unsubscribers.forEach((unsubscribe) => unsubscribe());
  }, [pixelsPerMicrosecond]);
  return playheadRef;
}

/** Seeks to the time under the pointer, up to the end of the recorded run. */
function useDrag(pixelsPerMicrosecond: number) {
  const seek = ({ clientX, currentTarget }: PointerEvent) =>
    actions.seek(
      Math.min(
        (clientX - currentTarget.getBoundingClientRect().left) / pixelsPerMicrosecond,
        useStore.getState().recordedEnd.now,
      ),
    );
  return {
    onPointerDown(event: PointerEvent) {
      if (event.button !== 0) return;
      event.currentTarget.setPointerCapture(event.pointerId);
      seek(event);
    },
    onPointerMove(event: PointerEvent) {
      if (event.currentTarget.hasPointerCapture(event.pointerId)) seek(event);
    },
  };
}
