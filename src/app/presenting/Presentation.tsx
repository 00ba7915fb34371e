import { type CSSProperties, type MouseEvent, useEffect } from 'react';
import { focusHome } from '../../design/controls/index.ts';
import { useStore, type State } from '../../store/index.ts';
import { selectJudges, selectPhase } from '../../components/question/look.ts';
import { words as lessonWords } from '../../views/lesson/words.ts';
import { Aside } from '../../views/presenter/Aside.tsx';
import { selectAsks } from '../../views/presenter/asks.ts';
import { Clock, Ending, PresentationWhy } from '../../views/presenter/OverPicture.tsx';
import { selectLogs, showWhy, useOverlay } from '../../views/presenter/overlay.ts';
import { Caption, PresentationHeadline } from '../../views/presenter/PresentationHeadline.tsx';
import { PresentationWindow } from '../../views/presenter/PresentationWindow.tsx';
import { Stage } from '../../views/stage/Stage.tsx';
import { Timeline } from '../../views/timeline/Timeline.tsx';
import { Frame, useHeights } from '../Frame.tsx';
import lesson from '../lesson/Lesson.module.css';
import { leave, openNotes, presentationTable } from './keys.ts';
import { useAwake, useFullScreen, useIdle, useStaying } from './screen.ts';
import styles from './Presentation.module.css';
import { WallLogs } from '../../views/logs/WallLogs.tsx';
import { SpaceTime } from '../../views/spacetime/SpaceTime.tsx';

const selectSpotlight = ({ spotlight, selection: { kind } }: State) =>
  spotlight && (kind === 'server' || kind === 'message');

const timeline = (
  <>
    <Timeline />
    <Clock />
  </>
);
/** Its axis is as small as on a desk: enlarged once more. */
const spaceTime = (
  <div className={styles.larger}>
    <SpaceTime bare />
  </div>
);

/** The whole window is the picture, for a class: headline, stage and timeline, enlarged; and the keys of a clicker. */
export function Presentation() {
  const idle = useIdle();
  useFullScreen(leave);
  useAwake();
  useStaying();
  useEffect(() => {
    document.documentElement.dataset['presenting'] = '';
    return () => {
      delete document.documentElement.dataset['presenting'];
      showWhy(false);
      // The page is there again by then.
      setTimeout(focusHome);
    };
  }, []);
  const asks = useStore(selectAsks);
  const phase = useStore(selectPhase);
  const judges = useStore(selectJudges);
  const hasClients = useStore((state) => state.verdict.clients > 0);
  const dock = useStore((state) => state.dock);
  const logs = useStore(selectLogs(useOverlay((overlay) => overlay.logs)));
  const spotlight = useStore(selectSpotlight);
  const heights = useHeights('presentation');
  return (
    <PresentationWindow
      className={lesson.untold}
      data-presentation={asks ? 'asks' : 'shows'}
      data-lesson={phase ?? undefined}
      data-undecided={!judges || undefined}
      data-idle={idle || undefined}
      data-spotlight={spotlight || undefined}
      style={
        {
          ...heights,
          '--predict-first': `'${lessonWords.predictFirst}'`,
        } as CSSProperties
      }
      onClickCapture={keepLinks}
    >
      <Frame
        kind="presentation"
        className={styles.presentation}
        headline={<PresentationHeadline onNotes={openNotes} />}
        main={{
          caption: <Caption />,
          ...(dock === 'spaceTime' ? { whole: spaceTime } : { stage: <Stage />, timeline }),
          logs: logs && <WallLogs />,
          panel: <Aside />,
        }}
        keys={presentationTable}
        passing
        data-shows={logs ? 'logs' : dock}
        data-asks={asks || undefined}
        data-clients={hasClients || undefined}
      >
        <Ending />
        <PresentationWhy />
      </Frame>
    </PresentationWindow>
  );
}

/** In front of a class nothing leads away. */
function keepLinks(event: MouseEvent): void {
  if (event.target instanceof Element && event.target.closest('a[href]')) event.preventDefault();
}
