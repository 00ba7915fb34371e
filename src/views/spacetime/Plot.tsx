import { memo, useCallback, useMemo } from 'react';
import { clientMiddle, middleOf } from '../../geometry/spacetime-rows.ts';
import { NOW_SHARE, type TimeWindow } from '../../geometry/spacetime-window.ts';
import type { PlacedStroke, PlacedStrokes } from '../../geometry/spacetime-strokes.ts';
import type { Band } from '../../geometry/timeline-hatching.ts';
import { formatClock } from '../../narration/index.ts';
import type { Micros } from '../../sim/types.ts';
import { live, useStore } from '../../store/index.ts';
import { Axis, Bands, Rounds, Strip } from '../../components/timeline/Lines.tsx';
import { useMoving } from '../../components/timeline/standing.ts';
import { ClientRow } from './ClientRow.tsx';
import { type Happened, pointOf, type Telling } from './diagram.ts';
import { Front } from './Front.tsx';
import { EdgeTerms, Lives, Marks } from './Lives.tsx';
import { Halo, Strokes, Timers } from './Strokes.tsx';
import { isTold, type Story } from './useStory.ts';
import { words } from './words.ts';
import lines from '../../components/timeline/Lines.module.css';
import styles from './SpaceTime.module.css';

export interface PlotProps extends Telling {
  readonly placed: PlacedStrokes;
  readonly width: number;
  readonly window: TimeWindow;
  readonly follows: boolean;
  readonly focusRing: Happened | null;
}

/** Pixels for the words behind the now-line. */
const NOTE_ROOM = 220;

/** The moving picture right of the servers; pointers alone look at it, the grid carries names and focus. */
export const Plot = memo(function Plot(props: PlotProps) {
  const { placed, width, window, follows, focusRing } = props;
  const { diagram, bands, story, ids, layout, base, scale, at, viewAs, compact, bare, firstWrite } = props;
  const { header, row } = layout;
  const { ground, past, pastStrip, future, futureStrip, whole, line } = useStrips(props);
  const end = useStore((state) => state.end.now);
  const behind = useStore((state) => !state.playing && state.events < state.end.events);
  const { told, others, faint } = useMemo(() => sorted(placed.strokes, story, viewAs, at), [placed, story, viewAs, at]);

  const places = { ids, layout, base, scale };
  const drawing = { ...places, diagram, viewAs };
  const telling = { ...drawing, bands, story, at, compact, bare, firstWrite };
  const clientY = firstWrite === null ? null : clientMiddle(layout, ids.length);
  const focus = focusRing && pointOf(places, focusRing);
  const seenFrom = follows ? at - NOW_SHARE * window.span : window.from;
  // Nothing steps back for a story that is out of sight.
  const seen = story !== null && isInView(story, told, seenFrom, seenFrom + window.span);
  const saidOfCuts = viewAs === 0 && !bare ? bands : NO_BANDS;
  // Beyond the known there is room for what slides into view until the next look.
  const drawnTo = Math.max(diagram.to, seenFrom + 2 * window.span);
  const bandLayer = (
    <g transform={`translate(${(diagram.from - base) * scale} 0)`} data-unknown={viewAs > 0 || undefined}>
      <Bands bands={bands} from={diagram.from} to={drawnTo} scale={scale} row={row} />
    </g>
  );
  const below = (ahead: boolean) => (
    <>
      <Strokes strokes={faint} look="unknown" ahead={ahead} />
      <Strokes strokes={others} look={seen ? 'faint' : 'plain'} ahead={ahead} />
      <Strokes strokes={told} look="told" ahead={ahead} />
    </>
  );
  return (
    <div className={styles.plot} style={{ left: layout.gutter, width, height: layout.height }} aria-hidden="true">
      <Strip moving={ground} top={header}>
        <Axis base={base} from={diagram.from} to={drawnTo} scale={scale} rows={row * ids.length} />
      </Strip>
      <div className={styles.clip} ref={past}>
        <Strip moving={pastStrip} top={header}>
          {bandLayer}
          {below(false)}
          <Lives {...drawing} until={drawnTo} />
          {firstWrite !== null && (
            <path
              className={styles.clientLife}
              d={`M${(firstWrite - base) * scale},${clientY}H${(drawnTo - base) * scale}`}
            />
          )}
          <Rounds rounds={placed.rounds} rise={layout.leader / 2 + 2} />
        </Strip>
      </div>
      <div className={styles.clip} ref={future} data-beyond="">
        <Strip moving={futureStrip} top={header}>
          {bandLayer}
          {behind && (
            <g className={styles.known}>
              <Lives {...drawing} until={Math.min(end, drawnTo)} />
            </g>
          )}
          {below(true)}
        </Strip>
      </div>
      <Strip moving={whole} top={header}>
        <Halo {...places} told={told} story={story} />
        <Timers {...places} story={story} at={at} />
        <Marks {...drawing} />
        {clientY !== null && <ClientRow {...drawing} bare={bare} />}
        <CutWords bands={saidOfCuts.filter((band) => band.at > seenFrom)} x={(band) => (band.at - base) * scale} />
        <Front {...telling} told={told} others={others} seenFrom={seenFrom} seenTo={seenFrom + window.span} />
        {focus && <circle className={styles.focus} cx={focus.x} cy={focus.y} r={layout.bullet * 1.3} />}
      </Strip>
      <div ref={line} className={styles.line}>
        <NowLine
          layout={layout}
          ids={ids}
          clientY={clientY}
          width={width}
          behind={behind}
          compact={compact}
          room={(seenFrom + window.span - at) * scale > NOTE_ROOM}
        />
      </div>
      <svg className={lines.still} width={1} height={layout.height}>
        <g transform={`translate(0 ${header})`}>
          <CutWords
            bands={saidOfCuts.filter(({ at: cut, until }) => cut <= seenFrom && until > seenFrom)}
            x={() => 0}
          />
        </g>
      </svg>
      <EdgeTerms diagram={diagram} ids={ids} layout={layout} left={seenFrom} scale={scale} viewAs={viewAs} />
    </div>
  );
});

const STRIPS = ['ground', 'past', 'pastStrip', 'future', 'futureStrip', 'whole', 'line'] as const;

/**
 * Moves the strips under the now-line. The past is clipped at the now-line, and so is the future: each clip is as wide as
 * the plot and slides with the line, its strip slides back.
 */
function useStrips({ base, scale, width, window, follows }: PlotProps) {
  const from = follows ? null : window.from;
  const places = useCallback(() => {
    const now = live.playhead;
    const shift = Math.round((base - (from ?? now)) * scale + (from === null ? NOW_SHARE * width : 0));
    const line = Math.round((now - base) * scale) + shift;
    const clip = Math.max(0, Math.min(width, line));
    return {
      ground: shift,
      past: clip - width,
      pastStrip: width - clip + shift,
      future: clip,
      futureStrip: shift - clip,
      whole: shift,
      line,
    };
  }, [base, scale, width, from]);
  return useMoving(STRIPS, places);
}

const NO_BANDS: readonly Band[] = [];

/** Where a cut begins, or at the left edge as long as it lasts. */
function CutWords({ bands, x }: { readonly bands: readonly Band[]; readonly x: (band: Band) => number }) {
  const hasClients = useStore((state) => state.verdict.clients > 0);
  return bands.map((band) => (
    <text key={`${band.at} ${band.y}`} className={styles.cutWords} x={x(band) + 14} y={band.y - 9}>
      {hasClients ? words.cutOfServers : words.cut}
    </text>
  ));
}

interface NowLineProps extends Pick<PlotProps, 'layout' | 'ids' | 'width' | 'compact'> {
  readonly clientY: number | null;
  readonly behind: boolean;
  /** There is room for words behind the line. */
  readonly room: boolean;
}

/** The present, the rows ahead of it, and what they mean. */
function NowLine({ layout, ids, clientY, width, behind, compact, room }: NowLineProps) {
  const { header, row, height } = layout;
  const clock = useStore((state) => formatClock(state.clock));
  const manual = useStore((state) => state.manual);
  const wide = compact ? 44 : Math.max(120, 9 * clock.length + 62);
  return (
    <svg width="1" height={height}>
      {ids.map((id, i) => (
        <path key={id} className={lines.dotted} d={`M0,${header + middleOf(i, row)}H${width}`} />
      ))}
      {clientY !== null && <path className={lines.dotted} d={`M0,${header + clientY}H${width}`} />}
      <path className={styles.now} d={`M0,${compact ? 4 : 20}V${height + 6}`} />
      <rect className={styles.flag} x="-2" y={compact ? 0 : 6} width={wide} height={compact ? 20 : 26} rx="3" />
      <text className={styles.flagText} x={wide / 2 - 2} y={compact ? 14 : 24} fontSize={compact ? 13 : 15}>
        {compact ? words.now('').replace(/ +s$/, '') : words.now(clock)}
      </text>
      {!compact && room && (
        <text className={styles.note} x="18" y={header + 12}>
          {(behind ? words.known : manual ? words.chosen : words.ahead).map((text, i) => (
            <tspan key={text} x="18" dy={i * 18}>
              {text}
            </tspan>
          ))}
        </text>
      )}
    </svg>
  );
}

/** Whether anything of a story lies from `from` to `to`. */
function isInView({ events }: Story, told: readonly PlacedStroke[], from: Micros, to: Micros): boolean {
  const isThere = ({ at }: { readonly at: Micros }) => at >= from && at <= to;
  return (
    [...events.values()].some(isThere) || told.some(({ stroke: { sentAt, endAt } }) => sentAt <= to && endAt >= from)
  );
}

/** told: of the story; faint: what the server through whose eyes we look cannot know of; others: all else. */
function sorted(strokes: readonly PlacedStroke[], story: Story | null, viewAs: number, at: Micros) {
  const told: PlacedStroke[] = [];
  const others: PlacedStroke[] = [];
  const faint: PlacedStroke[] = [];
  for (const placed of strokes) {
    const { from, to, end, endAt } = placed.stroke;
    const known = viewAs === 0 || from === viewAs || (to === viewAs && end === 'arrived' && endAt <= at);
    if (!known) faint.push(placed);
    else if (story && isTold(story, placed.stroke)) told.push(placed);
    else others.push(placed);
  }
  return { told, others, faint };
}
