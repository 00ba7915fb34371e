import { type CSSProperties, useEffect, useRef, useState } from 'react';
import { cx } from '../../kit/controls/index.ts';
import { plainText, sentenceOf } from '../../../narration/index.ts';
import { actions, type OpenLesson, useStore } from '../../store/index.ts';
import { selectShowsVerdicts, selectLessonPhase, preferredViewOf } from '../../components/question/lesson-selectors.ts';
import { LessonHeadline } from '../../views/lesson-player/LessonHeadline.tsx';
import { LessonPanel } from '../../views/lesson-player/LessonPanel.tsx';
import { useLessonKeys } from '../../views/lesson-player/use-lesson-keys.ts';
import { lessonPlayerText } from '../../views/lesson-player/text.ts';
import { Logs } from '../../views/logs/Logs.tsx';
import { SpaceTime } from '../../views/spacetime/SpaceTime.tsx';
import { StageWithScenario } from '../../views/stage/Stage.tsx';
import { LeaderStrip, Timeline } from '../../views/timeline/Timeline.tsx';
import { Transport } from '../../views/transport/Transport.tsx';
import { focusPlay } from '../frame/first-control.ts';
import { Frame, LoadingPlaceholder, useRegionHeights, useLayout } from '../frame/Frame.tsx';
import styles from './LessonLayout.module.css';
import { LessonTransport, PhoneLessonTransport } from './LessonTransport.tsx';

/** The page while a lesson is open: its panel in the place of the side panel, its headline in that of the headline. */
export function LessonLayout() {
  useLessonKeys();
  // It takes the place of the page, and with it of what had the focus.
  useEffect(() => {
    if (useStore.getState().runsOpened > 0 && document.activeElement === document.body) focusPlay();
  }, []);
  const { layout, screen } = useLayout();
  const dock = useStore((state) => state.dock);
  const loading = useStore((state) => state.phase === 'loading');
  const phase = useStore(selectLessonPhase);
  const isSent = useStore(({ lesson }) => lesson?.link !== undefined);
  const picture = dock === 'spaceTime' ? <SpaceTime /> : <StageWithScenario />;
  const view = useStore((state) => state.phoneView);
  const hasBars = useStore((state) => state.verdict.clients > 0);
  const regions = {
    desk: {
      main: { stage: picture },
      beside: {
        transport: phase === 'doing' ? <Transport /> : <LessonTransport />,
        timeline: dock === 'timeline' && <Timeline />,
        logs: dock === 'timeline' && <Logs />,
      },
    },
    // One picture at a time above the panel; of the timeline a thin strip: who led, and when. While a question stands
    // there is none, unless it holds the bars of clients.
    phone: {
      main: { stage: view === 'logs' ? <Logs /> : picture },
      beside: { transport: <PhoneLessonTransport />, timeline: (phase !== 'asking' || hasBars) && <LeaderStrip /> },
    },
  };
  const { main, beside } = loading ? { main: {}, beside: {} } : regions[layout === 'phone' ? 'phone' : 'desk'];
  return (
    <Frame
      kind="lesson"
      className={cx(styles.lesson, styles.untold)}
      headline={<LessonHeadline />}
      main={main}
      beside={{ panel: <LessonPanel />, ...beside }}
      data-layout={layout}
      data-screen={screen}
      data-dock={dock}
      data-shows={useStore(({ lesson }) => (lesson ? preferredViewOf(lesson) : 'timeline'))}
      // Whoever has answered a question that was sent goes on looking.
      data-lesson={phase === 'ended' && isSent ? 'reading' : phase}
      data-undecided={!useStore(selectShowsVerdicts) || undefined}
      style={{ ...useRegionHeights(screen), '--predict-first': `'${lessonPlayerText.predictFirst}'` } as CSSProperties}
    >
      {loading && <LoadingPlaceholder />}
      <Happened />
    </Frame>
  );
}

/** Of more events the newest are told. */
const MOST = 60;

/**
 * What could be watched since the answer was locked in, for whoever cannot see the picture: without it "What did you
 * see?" has no answer. Said once, and there to be read.
 */
function Happened() {
  const phase = useStore(selectLessonPhase);
  // Told before it is asked for; whoever was right is not asked.
  const tells = useStore(({ lesson }) => phase === 'observing' || (phase === 'explaining' && hasJustSeen(lesson)));
  const from = useRef(0);
  const [told, setTold] = useState<readonly string[]>([]);
  useEffect(() => {
    const { events } = useStore.getState();
    if (phase === 'asking') from.current = events;
    if (!tells) return undefined;
    let isWanted = true;
    const first = Math.max(from.current, events - MOST);
    const ids = Array.from({ length: Math.max(0, events - first) }, (_, i) => first + i);
    void Promise.all(ids.map(actions.fetchEvent)).then((rows) => {
      if (isWanted) setTold(folded(rows.flatMap((row) => (row === null ? [] : [plainText(sentenceOf(row).headline)]))));
    });
    return () => {
      isWanted = false;
      setTold([]);
    };
  }, [phase, tells]);
  return (
    <div role="status" className="visually-hidden">
      {told.length > 0 && (
        <>
          <h2>{lessonPlayerText.happenedSince}</h2>
          <ol>
            {told.map((sentence, i) => (
              <li key={i}>{sentence}.</li>
            ))}
          </ol>
        </>
      )}
    </div>
  );
}

const hasJustSeen = (lesson: OpenLesson | null): boolean => lesson?.position.observed.length === 0;

/** What is the same twice in a row is said once. */
const folded = (sentences: readonly string[]): readonly string[] =>
  sentences.filter((sentence, i) => sentence !== sentences[i - 1]);
