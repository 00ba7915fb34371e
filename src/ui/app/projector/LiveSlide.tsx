import type { ReactNode } from 'react';
import { disabledRulesSummary } from '../../../narration/rules/disabled-rules.ts';
import { fitsBelowHeadline, SlideHeader } from '../../components/slide/SlideHeader.tsx';
import { SlideSurface } from '../../components/slide/SlideSurface.tsx';
import type { ElementSize } from '../../hooks/use-size.ts';
import { useStableResult } from '../../hooks/use-stable-result.ts';
import { shownText } from '../../kit/jsx/shown-text.ts';
import { useStore } from '../../store/index.ts';
import { ClusterView } from '../../views/cluster/ClusterView.tsx';
import { ProjectorLogs } from '../../views/logs/ProjectorLogs.tsx';
import { firstSentenceOf, selectLiveHeadline, selectRewindNotice } from '../../views/projector/live-headline.ts';
import { selectProjectorShowsLogs } from '../../views/projector/logs-visibility.ts';
import { SpaceTime } from '../../views/spacetime/SpaceTime.tsx';
import { LiveControls } from './LiveControls.tsx';
import styles from './LiveSlide.module.css';
import { ProjectorCard } from './ProjectorCard.tsx';

interface Props {
  readonly size: ElementSize;
  /** The buttons in the header. */
  readonly controls: ReactNode;
}

/** The screen for acting in front of a class. It shows a presented live run, or the what-if of a slide. */
export function LiveSlide({ size, controls }: Props): ReactNode {
  // A tool needs the cluster, where its targets are chosen.
  const showsSpaceTime = useStore((state) => state.historyView === 'spaceTime' && state.pointerTool === 'select');
  const showsLogs = useStore(selectProjectorShowsLogs);
  return (
    <SlideSurface size={size}>
      <LiveHeader size={size} controls={controls} />
      <div className={styles.live} data-shows={showsSpaceTime ? 'spaceTime' : 'cluster'}>
        <div className={styles.views}>
          <div className={styles.cluster}>
            {showsSpaceTime ? <SpaceTime isEmbedded /> : <ClusterView Card={ProjectorCard} />}
          </div>
          {showsLogs && (
            <div className={styles.logs}>
              <ProjectorLogs />
            </div>
          )}
        </div>
        <LiveControls />
      </div>
    </SlideSurface>
  );
}

/** A sentence that needs more than two lines is only under Why?, so that the picture stays in place. */
function LiveHeader(props: Props): ReactNode {
  const { text, detail, isViolation } = useStore(useStableResult(selectLiveHeadline));
  const warning = useStore((state) => disabledRulesSummary(state.disabledRules));
  const notice = useStore(selectRewindNotice);
  const sentence = shownText(firstSentenceOf(detail));
  return (
    <SlideHeader
      {...props}
      isViolation={isViolation}
      headline={shownText(text)}
      runChangeNotice={notice}
      warning={warning}
      detailsLongestFirst={[fitsBelowHeadline(warning, sentence, props.size, notice) ? sentence : '']}
    />
  );
}
