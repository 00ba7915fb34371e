import { type ReactNode, useCallback, useRef } from 'react';
import type { RunMoment, RunOutline } from '../../../../workers/log-viewer/queries/types.ts';
import { useSize } from '../../../hooks/use-size.ts';
import { cx } from '../../../kit/controls/index.ts';
import { queryLog } from '../../../store/your-raft/index.ts';
import styles from './RunControls.module.css';
import { runText } from './text.ts';
import { useLatestReply } from './use-latest-reply.ts';

type Props = Pick<RunMoment, 'position'> & Pick<RunOutline, 'features'>;

/** The selected event's line in the file, and what the log says about committed entries. */
export function SourceLine({ position: { file, line }, features }: Props): ReactNode {
  const lines = useLatestReply(useCallback(() => queryLog({ type: 'getLines', file, line, count: 1 }), [file, line]));
  const element = useRef<HTMLElement>(null);
  const { height } = useSize(element, { width: 0, height: 0 });
  // The box never shrinks, because a shorter page could scroll the buttons away from under the pointer.
  return (
    <div className={styles.source}>
      <code
        ref={element}
        className={cx('mono', styles.sourceLine)}
        style={{ minHeight: height }}
        role="group"
        aria-label={runText.sourceLine}
        tabIndex={0}
      >
        {lines?.[0]?.text}
      </code>
      {features.has('logs') && <p>{features.has('commitIndex') ? runText.commitIndexKey : runText.noCommitIndex}</p>}
    </div>
  );
}
