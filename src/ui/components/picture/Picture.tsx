import type { ComponentType } from 'react';
import type { FocusView } from '../../../formats/focus.ts';
import { stacksViews } from '../../geometry/picture/picture-size.ts';
import { ClusterPicture } from './cluster/ClusterPicture.tsx';
import { LogsPicture } from './logs/LogsPicture.tsx';
import styles from './Picture.module.css';
import { StatePicture } from './state/StatePicture.tsx';
import { TallyPicture } from './tally/TallyPicture.tsx';
import { TimelinePicture } from './timeline/TimelinePicture.tsx';
import type { PictureViewProps } from './types.ts';

const VIEWS: Readonly<Record<FocusView, ComponentType<PictureViewProps>>> = {
  cluster: ClusterPicture,
  logs: LogsPicture,
  state: StatePicture,
  votes: TallyPicture,
  replicas: TallyPicture,
  timeline: TimelinePicture,
};

/** Draws a scene as one SVG that scales to fit its parent. It reads no state, so it can show any moment of any run. */
export function Picture({ scene, width, height, hidesVerdicts }: PictureViewProps) {
  const { views } = scene.focus;
  const isStacked = stacksViews(width);
  const box = isStacked ? { width, height: height / views.length } : { width: width / views.length, height };
  return (
    <svg className={styles.picture} viewBox={`0 0 ${width} ${height}`} data-picture="">
      {views.map((view, i) => {
        const View = VIEWS[view];
        const offset = isStacked ? `0 ${i * box.height}` : `${i * box.width} 0`;
        return (
          <g key={view} transform={`translate(${offset})`}>
            <View scene={scene} {...box} hidesVerdicts={hidesVerdicts} />
          </g>
        );
      })}
    </svg>
  );
}
