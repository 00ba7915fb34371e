import { type CSSProperties, type MouseEvent, useEffect } from 'react';
import { recoverFocus } from '../../kit/controls/index.ts';
import { actions, type State, useStore } from '../../store/index.ts';
import { selectShowsVerdicts, selectLessonPhase } from '../../components/question/lesson-selectors.ts';
import { lessonPlayerText } from '../../views/lesson-player/text.ts';
import { QuestionAside } from '../../views/projector/QuestionAside.tsx';
import { selectShowsQuestion } from '../../views/projector/question-state.ts';
import { ProjectorClock, ProjectorEnding, ProjectorExplanationPanel } from '../../views/projector/overlays.tsx';
import { selectProjectorShowsLogs } from '../../views/projector/logs-visibility.ts';
import { ProjectorCaption, ProjectorHeadline } from '../../views/projector/ProjectorHeadline.tsx';
import { ProjectorWindow } from '../../views/projector/ProjectorWindow.tsx';
import { Stage } from '../../views/stage/Stage.tsx';
import { Timeline } from '../../views/timeline/Timeline.tsx';
import { Frame, useTimelineSize } from '../frame/Frame.tsx';
import lesson from '../lesson/LessonLayout.module.css';
import { closeTopLayer, openNotesWindow, projectorShortcuts } from '../keyboard/projector-shortcuts.ts';
import { useWakeLock, useFullScreen, useIdlePointer, useLeaveGuard } from '../../views/projector/screen.ts';
import styles from './ProjectorLayout.module.css';
import { ProjectorLogs } from '../../views/logs/ProjectorLogs.tsx';
import { SpaceTime } from '../../views/spacetime/SpaceTime.tsx';

// Whether to dim everything but the selected server or message.
const selectSpotlight = ({ isSpotlightOn, selection: { kind } }: State) =>
  isSpotlightOn && (kind === 'server' || kind === 'message');

const timeline = (
  <>
    <Timeline />
    <ProjectorClock />
  </>
);
/** The diagram's axis labels are sized for a desktop, so the diagram is scaled up a little more. */
const spaceTime = (
  <div className={styles.larger}>
    <SpaceTime isEmbedded />
  </div>
);

/** The full-screen layout for a class: an enlarged headline, cluster and timeline, controlled with a clicker. */
export function ProjectorLayout() {
  const isPointerIdle = useIdlePointer();
  useFullScreen(closeTopLayer);
  useWakeLock();
  // Prevents leaving the page by accident, for example with a Back gesture.
  useLeaveGuard();
  useEffect(() => {
    document.documentElement.dataset['presenting'] = '';
    return () => {
      delete document.documentElement.dataset['presenting'];
      actions.setProjectorExplanationOpen(false);
      // Wait until the normal layout is visible again.
      setTimeout(recoverFocus);
    };
  }, []);
  const showsQuestion = useStore(selectShowsQuestion);
  const phase = useStore(selectLessonPhase);
  // This is false while a lesson hides results that would give away the answer to its question.
  const showsVerdicts = useStore(selectShowsVerdicts);
  const hasClients = useStore((state) => state.clientVerdict.clientCount > 0);
  const historyView = useStore((state) => state.historyView);
  const showsLogs = useStore(selectProjectorShowsLogs);
  const spotlight = useStore(selectSpotlight);
  const heights = useTimelineSize('presentation').style;
  return (
    <ProjectorWindow
      className={lesson.spoilerFree}
      data-presentation={showsQuestion ? 'asks' : 'shows'}
      data-lesson={phase ?? undefined}
      data-undecided={!showsVerdicts || undefined}
      data-idle={isPointerIdle || undefined}
      data-spotlight={spotlight || undefined}
      style={
        {
          ...heights,
          '--predict-first': `'${lessonPlayerText.predictFirst}'`,
        } as CSSProperties
      }
      onClickCapture={blockLinks}
    >
      <Frame
        kind="presentation"
        className={styles.presentation}
        headline={<ProjectorHeadline onOpenNotes={openNotesWindow} />}
        main={{
          caption: <ProjectorCaption />,
          // The `whole` region replaces both the cluster view and the timeline.
          ...(historyView === 'spaceTime' ? { whole: spaceTime } : { stage: <Stage />, timeline }),
          logs: showsLogs && <ProjectorLogs />,
          panel: <QuestionAside />,
        }}
        shortcuts={projectorShortcuts}
        autoDismiss
        data-shows={showsLogs ? 'logs' : historyView}
        data-has-question={showsQuestion || undefined}
        data-clients={hasClients || undefined}
      >
        <ProjectorEnding />
        <ProjectorExplanationPanel />
      </Frame>
    </ProjectorWindow>
  );
}

/** Prevents a click on a link from navigating away during a presentation. */
function blockLinks(event: MouseEvent): void {
  if (event.target instanceof Element && event.target.closest('a[href]')) event.preventDefault();
}
