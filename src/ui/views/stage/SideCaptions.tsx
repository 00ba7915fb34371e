import { memo } from 'react';
import { quorumStatusForCluster } from '../../../narration/state/cluster-view.ts';
import { CAPTION_SIZE, sideLetter } from './layout/arrangement.ts';
import type { StageContent } from './Scene.tsx';
import styles from './Stage.module.css';
import { partitionSideLine } from './servers/status-lines.ts';
import { stageText } from './text.ts';

/** A caption for each side of a partition, with its size and whether it can elect a leader or commit. */
export const SideCaptions = memo(function SideCaptions(props: Pick<StageContent, 'stageLayout' | 'cluster'>) {
  const { stageLayout, cluster } = props;
  const { serverCount, membership, network } = cluster;
  return network.sides.map((side, i) => {
    const box = stageLayout.sideCaptions[i];
    if (!box) return null;
    const { agreedCount, needed, voterCount } = quorumStatusForCluster({ serverCount, membership }, side);
    const hasQuorum = agreedCount >= needed;
    // If no hatched band is drawn between the sides, they are identified by letter.
    const letter = stageLayout.partitionBand ? '' : sideLetter(i);
    // During joint consensus, no single count decides whether a side has a quorum.
    const isJoint = membership.current.outgoing.length > 0;
    const hasRoomForSentence = box.bottom - box.top > CAPTION_SIZE.height;
    return (
      <div
        key={i}
        className={styles.side}
        data-has-quorum={hasQuorum}
        style={{ left: box.left, top: box.top, width: box.right - box.left }}
      >
        <b>
          {isJoint
            ? stageText.side.jointTitle(letter, hasQuorum)
            : stageText.side.title(letter, hasQuorum, agreedCount, voterCount)}
        </b>
        <span data-spoiler="" className={hasRoomForSentence ? undefined : 'visually-hidden'}>
          {partitionSideLine(side, cluster)}
        </span>
      </div>
    );
  });
});
