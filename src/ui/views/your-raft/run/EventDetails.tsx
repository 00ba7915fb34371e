import { type ReactNode, useCallback, useRef } from 'react';
import type { RunMoment, RunOutline } from '../../../../workers/log-viewer/queries/types.ts';
import { useSize } from '../../../hooks/use-size.ts';
import { cx } from '../../../kit/controls/index.ts';
import { queryLog } from '../../../store/your-raft/index.ts';
import { MessageList } from './MessageList.tsx';
import styles from './RunControls.module.css';
import { runText } from './text.ts';
import { useLatestReply } from './use-latest-reply.ts';

interface Props extends Pick<RunOutline, 'features'> {
  readonly moment: RunMoment;
  readonly onSelect: (observation: number) => void;
}

/** The selected event's messages and its line in the file, and what the log says about committed entries. */
export function EventDetails({ moment, features, onSelect }: Props): ReactNode {
  const { file, line } = moment.position;
  const lines = useLatestReply(useCallback(() => queryLog({ type: 'getLines', file, line, count: 1 }), [file, line]));
  const element = useRef<HTMLDivElement>(null);
  const { height } = useSize(element, { width: 0, height: 0 });
  // The box never shrinks, because a shorter page could scroll the buttons away from under the pointer.
  return (
    <div ref={element} className={styles.details} style={{ minHeight: height }}>
      <MessageList moment={moment} onSelect={onSelect} />
      <div className={styles.source}>
        <code className={cx('mono', styles.sourceLine)} role="group" aria-label={runText.sourceLine} tabIndex={0}>
          {lines?.[0]?.text}
        </code>
        {features.has('logs') && <p>{features.has('commitIndex') ? runText.commitIndexKey : runText.noCommitIndex}</p>}
      </div>
    </div>
  );
}
