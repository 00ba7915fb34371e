/** Elements that are drawn on top of the presentation. */
import { IconButton, icons } from '../../kit/controls/index.ts';
import { formatClock } from '../../../narration/index.ts';
import { actions, useStore } from '../../store/index.ts';
import { WhyPanel } from '../side-panel/why/WhyPanel.tsx';
import styles from './projector.module.css';
import { projectorText } from './text.ts';

/** The current simulated time, shown above the timeline's row labels. */
export function ProjectorClock() {
  return (
    <p className={styles.clock} translate="no">
      {useStore(({ currentTime }) => `${formatClock(currentTime)} s`)}
    </p>
  );
}

/** The Why? panel. It covers the right side of the presentation, and playback continues next to it. */
export function ProjectorExplanationPanel() {
  if (!useStore((state) => state.isProjectorExplanationOpen)) return null;
  return (
    <section className={styles.why} aria-label={projectorText.why}>
      <div className={styles.whyHead}>
        <h2>{projectorText.why}</h2>
        <IconButton
          label={projectorText.closeWhy}
          variant="quiet"
          onClick={() => actions.setProjectorExplanationOpen(false)}
        >
          <icons.Cross />
        </IconButton>
      </div>
      <WhyPanel />
    </section>
  );
}
