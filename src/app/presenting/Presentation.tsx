import { type CSSProperties, type MouseEvent, useEffect } from 'react';
import { recoverFocus } from '../../design/controls/index.ts';
import { useStore, type State } from '../../store/index.ts';
import { selectShowsVerdicts, selectLessonPhase } from '../../components/question/look.ts';
import { lessonPlayerText as lessonWords } from '../../views/lesson/words.ts';
import { QuestionAside } from '../../views/presenter/Aside.tsx';
import { selectShowsQuestion } from '../../views/presenter/asks.ts';
import { ProjectorClock, ProjectorEnding, ProjectorWhy } from '../../views/presenter/OverPicture.tsx';
import { selectProjectorShowsLogs, showProjectorWhy, useProjectorOverlay } from '../../views/presenter/overlay.ts';
import { ProjectorCaption, ProjectorHeadline } from '../../views/presenter/PresentationHeadline.tsx';
import { ProjectorWindow } from '../../views/presenter/PresentationWindow.tsx';
import { Stage } from '../../views/stage/Stage.tsx';
import { Timeline } from '../../views/timeline/Timeline.tsx';
import { Frame, useRegionHeights } from '../Frame.tsx';
import lesson from '../lesson/Lesson.module.css';
import { closeTopLayer, openNotesWindow, projectorShortcuts } from './keys.ts';
import { useWakeLock, useFullScreen, useIdlePointer, useLeaveGuard } from './screen.ts';
import styles from './Presentation.module.css';
import { ProjectorLogs } from '../../views/logs/WallLogs.tsx';
import { SpaceTime } from '../../views/spacetime/SpaceTime.tsx';

const selectSpotlight = ({ spotlight, selection: { kind } }: State) =>
  spotlight && (kind === 'server' || kind === 'message');

const timeline = (
  <>
    <Timeline />
    <ProjectorClock />
  </>
);
/** Its axis is as small as on a desk: enlarged once more. */
const spaceTime = (
  <div className={styles.larger}>
    <SpaceTime bare />
  </div>
);

/** The whole window is the picture, for a class: headline, stage and timeline, enlarged; and the keys of a clicker. */
export function ProjectorLayout() {
  const idle = useIdlePointer();
  useFullScreen(closeTopLayer);
  useWakeLock();
  useLeaveGuard();
  useEffect(() => {
    document.documentElement.dataset['presenting'] = '';
    return () => {
      delete document.documentElement.dataset['presenting'];
      showProjectorWhy(false);
      // The page is there again by then.
      setTimeout(recoverFocus);
    };
  }, []);
  const asks = useStore(selectShowsQuestion);
  const phase = useStore(selectLessonPhase);
  const judges = useStore(selectShowsVerdicts);
  const hasClients = useStore((state) => state.verdict.clients > 0);
  const dock = useStore((state) => state.dock);
  const logs = useStore(selectProjectorShowsLogs(useProjectorOverlay((overlay) => overlay.logs)));
  const spotlight = useStore(selectSpotlight);
  const heights = useRegionHeights('presentation');
  return (
    <ProjectorWindow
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
        headline={<ProjectorHeadline onNotes={openNotesWindow} />}
        main={{
          caption: <ProjectorCaption />,
          ...(dock === 'spaceTime' ? { whole: spaceTime } : { stage: <Stage />, timeline }),
          logs: logs && <ProjectorLogs />,
          panel: <QuestionAside />,
        }}
        keys={projectorShortcuts}
        passing
        data-shows={logs ? 'logs' : dock}
        data-asks={asks || undefined}
        data-clients={hasClients || undefined}
      >
        <ProjectorEnding />
        <ProjectorWhy />
      </Frame>
    </ProjectorWindow>
  );
}

/** In front of a class nothing leads away. */
function keepLinks(event: MouseEvent): void {
  if (event.target instanceof Element && event.target.closest('a[href]')) event.preventDefault();
}
