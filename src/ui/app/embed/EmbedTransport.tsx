import { range } from 'd3';
import { type MouseEvent, type PointerEvent, useLayoutEffect, useMemo, useRef, useState } from 'react';
import { useSize } from '../../hooks/use-size.ts';
import { onAnimationFrame, wakeAnimationLoop } from '../../kit/animation-loop.ts';
import { timeSliderProps } from '../../components/time-axis/time-slider.ts';
import { Button, IconButton, icons } from '../../kit/controls/index.ts';
import { overviewSpan } from '../../geometry/timeline/overview.ts';
import { formatClock } from '../../../narration/core/numbers.ts';
import { actions, live, useStore, type State } from '../../store/index.ts';
import { RunThumbnail } from '../../views/spacetime/MiniMap.tsx';
import styles from './EmbedLayout.module.css';
import { isRunEmpty, isPlaybackOver } from './playback.ts';
import { embedText } from './text.ts';

/** Time as a strip, and the way into the whole page. */
export function EmbedTransport({ onPlay }: { readonly onPlay: () => void }) {
  const playing = useStore((state) => state.playing);
  const clock = `${formatClock(useStore((state) => state.clock))} s`;
  const over = useStore(isPlaybackOver);
  const empty = useStore(isRunEmpty);
  const name = playing ? embedText.pause : embedText.play;
  return (
    <section id="transport" className={styles.transport} aria-label={embedText.region}>
      <Button
        id="play"
        look="primary"
        className={styles.play}
        unavailable={empty}
        aria-label={empty ? embedText.nothingToPlay : name}
        tip={empty ? embedText.nothingToPlay : ''}
        onClick={onPlay}
      >
        {playing ? <icons.Pause /> : <icons.Play />}
        {name}
      </Button>
      <IconButton label={embedText.stepBack} onClick={actions.stepBack}>
        <icons.StepBack />
      </IconButton>
      <IconButton label={over ? embedText.noStep : embedText.step} unavailable={over} onClick={actions.step}>
        <icons.StepForward />
      </IconButton>
      <EmbedTimeline />
      <span className={styles.clock}>{clock}</span>
      <OpenLink clock={clock} />
    </section>
  );
}

/** The whole page at this very moment. */
function OpenLink({ clock }: { readonly clock: string }) {
  const [page] = useState(() => window.location.href.replace(/[?#].*$/s, ''));
  const open = (event: MouseEvent) => {
    actions.pause();
    // The link takes a moment to make, and a browser opens a tab only while it is clicked. Where it opens none, or
    // another was asked for, the browser follows the link as it stands: to the run, from where it was embedded.
    const tab = event.metaKey || event.ctrlKey || event.shiftKey ? null : window.open('', '_blank');
    if (tab === null) return;
    event.preventDefault();
    tab.opener = null;
    void actions.fetchLink('moment').then((link) => tab.location.replace(page + (link?.hash ?? window.location.hash)));
  };
  return (
    <a
      className={styles.open}
      href={page + window.location.hash}
      target="_blank"
      rel="noopener"
      aria-label={embedText.openIn(clock)}
      onClick={open}
    >
      {embedText.open}
    </a>
  );
}

/** What is drawn before the box has been measured. */
const UNMEASURED = { width: 220, height: 292 };

/** Room above the first row and below the last. */
const EDGE = 3;
const MAX_ROW_HEIGHT = 11;
/** By hand a run takes a millisecond for each choice. */
const BY_HAND = 12_000;

const selectSpan = ({ end, clock, manual }: State) =>
  overviewSpan(Math.max(end.now, clock), manual ? BY_HAND : undefined);

/** The whole run in small rows; it is the slider through time. */
function EmbedTimeline() {
  const element = useRef<HTMLDivElement>(null);
  const { width, height } = useSize(element, UNMEASURED);
  const size = useStore((state) => state.size);
  const span = useStore(selectSpan);
  const end = useStore((state) => Math.max(state.end.now, state.clock, 1));
  const clock = useStore((state) => state.clock);
  const ids = useMemo(() => range(1, size + 1), [size]);
  const row = Math.min(MAX_ROW_HEIGHT, (height - 2 * EDGE) / Math.max(1, size));
  const scale = width / span;
  const now = useNow(scale);
  const place = embedText.place(formatClock(clock), formatClock(end));
  return (
    <div
      ref={element}
      className={styles.timeline}
      {...timeSliderProps({ label: embedText.timeline, clock, end, place })}
      {...useDrag(scale)}
    >
      {row > 0 && <RunThumbnail ids={ids} width={width} row={row} top={EDGE} until={end} scale={scale} />}
      <i ref={now} className={styles.now} />
    </div>
  );
}

/** The present, and over what lies ahead of it a veil: both move by a transform alone. */
function useNow(scale: number) {
  const now = useRef<HTMLElement>(null);
  useLayoutEffect(() => {
    const move = () => {
      if (now.current) now.current.style.transform = `translateX(${Math.round(live.playhead * scale)}px)`;
      return live.playing;
    };
    move();
    const leave = [onAnimationFrame(move), useStore.subscribe(wakeAnimationLoop)];
    return () => leave.forEach((one) => one());
  }, [scale]);
  return now;
}

/** Time follows the pointer, as far as it is known. */
function useDrag(scale: number) {
  const seek = ({ clientX, currentTarget }: PointerEvent) =>
    actions.seek(Math.min((clientX - currentTarget.getBoundingClientRect().left) / scale, useStore.getState().end.now));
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
