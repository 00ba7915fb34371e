import { currentLessonStep } from '../../components/question/lesson-selectors.ts';
import { SelectionActions } from '../../components/selection-actions/SelectionActions.tsx';
import { useStore } from '../../store/index.ts';
import { TaskSettings } from '../../views/lesson-player/reading-phases.tsx';
import { ProjectorLogs } from '../../views/logs/ProjectorLogs.tsx';
import { selectProjectorShowsLogs } from '../../views/projector/logs-visibility.ts';
import { ProjectorClock } from '../../views/projector/overlays.tsx';
import { SpaceTime } from '../../views/spacetime/SpaceTime.tsx';
import { Stage } from '../../views/stage/Stage.tsx';
import { Timeline } from '../../views/timeline/Timeline.tsx';
import { useTimelineSize } from '../frame/Frame.tsx';
import styles from './LiveViews.module.css';

/** The Playground's views on a slide, for a presenter who controls the run by hand. */
export function LiveViews() {
  const showsSpaceTime = useStore((state) => state.historyView === 'spaceTime');
  const showsLogs = useStore(selectProjectorShowsLogs);
  const task = useStore(({ lesson }) => lesson && currentLessonStep(lesson).task);
  const { style } = useTimelineSize('presentation');
  return (
    <div className={styles.live} style={style} data-shows={showsSpaceTime ? 'spaceTime' : 'cluster'}>
      <div className={styles.row}>
        <div className={showsSpaceTime ? styles.larger : styles.stage}>
          {showsSpaceTime ? <SpaceTime isEmbedded /> : <Stage />}
        </div>
        {(showsLogs || task) && (
          <div className={styles.side}>
            {showsLogs && (
              <div className={styles.logs}>
                <ProjectorLogs />
              </div>
            )}
            {task?.settings && (
              <div className={styles.settings}>
                <TaskSettings ids={task.settings} />
              </div>
            )}
            {/* A task's instruction names these buttons. */}
            {task && !task.settings && <SelectionActions />}
          </div>
        )}
      </div>
      {/* A task's instruction takes the timeline's space. */}
      {!showsSpaceTime && !task && (
        <div className={styles.timeline}>
          <Timeline />
          <ProjectorClock />
        </div>
      )}
    </div>
  );
}
