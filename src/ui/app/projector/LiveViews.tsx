import { useStore } from '../../store/index.ts';
import { ProjectorLogs } from '../../views/logs/ProjectorLogs.tsx';
import { selectProjectorShowsLogs } from '../../views/projector/logs-visibility.ts';
import { ProjectorClock } from '../../views/projector/overlays.tsx';
import { SpaceTime } from '../../views/spacetime/SpaceTime.tsx';
import { ClusterView } from '../../views/cluster/ClusterView.tsx';
import { Timeline } from '../../views/timeline/Timeline.tsx';
import { useTimelineSize } from '../frame/Frame.tsx';
import styles from './LiveViews.module.css';

/** The Playground's views on a slide, for a presenter who controls the run by hand. */
export function LiveViews() {
  const showsSpaceTime = useStore((state) => state.historyView === 'spaceTime');
  const showsLogs = useStore(selectProjectorShowsLogs);
  const { style } = useTimelineSize('presentation');
  return (
    <div className={styles.live} style={style} data-shows={showsSpaceTime ? 'spaceTime' : 'cluster'}>
      <div className={styles.row}>
        <div className={showsSpaceTime ? styles.larger : styles.cluster}>
          {showsSpaceTime ? <SpaceTime isEmbedded /> : <ClusterView />}
        </div>
        {showsLogs && (
          <div className={styles.logs}>
            <ProjectorLogs />
          </div>
        )}
      </div>
      {!showsSpaceTime && (
        <div className={styles.timeline}>
          <Timeline />
          <ProjectorClock />
        </div>
      )}
    </div>
  );
}
