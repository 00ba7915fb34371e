import { ZOOM_LEVEL_SPANS } from '../../geometry/time-axis/zoom-steps.ts';
import { IconButton, icons } from '../../kit/controls/index.ts';
import { useTimelineViewport, zoomTimelineAtPlayhead } from '../../store/viewports/timeline.ts';
import { transportText } from './text.ts';
import styles from './Transport.module.css';

/** Zooms the open timeline. A higher zoom level shows a longer time span. */
export function ZoomButtons() {
  const zoomLevel = useTimelineViewport(({ axis }) => axis?.zoomLevel);
  return (
    <>
      <IconButton
        label={transportText.zoomOut}
        variant="quiet"
        className={styles.trailing}
        unavailable={zoomLevel === ZOOM_LEVEL_SPANS.length - 1}
        onClick={() => zoomTimelineAtPlayhead(1)}
      >
        <icons.Minus />
      </IconButton>
      <IconButton
        label={transportText.zoomIn}
        variant="quiet"
        className={styles.trailing}
        unavailable={zoomLevel === 0}
        onClick={() => zoomTimelineAtPlayhead(-1)}
      >
        <icons.Plus />
      </IconButton>
    </>
  );
}
