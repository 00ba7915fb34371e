import type { ReactNode } from 'react';
import type { ObservedLine } from '../../../../log-analysis/timeline/types.ts';
import { useYourRaft, yourRaftActions } from '../../../store/your-raft/index.ts';
import { lineLabel } from '../text.ts';
import styles from './ResultView.module.css';

interface Props {
  readonly line: ObservedLine;
  readonly className?: string | undefined;
  readonly isCapitalized?: boolean;
}

/** Names a line of the log, and selects its event on the timeline. */
export function LineLink({ line, className = styles.link, isCapitalized = false }: Props): ReactNode {
  const label = useYourRaft(({ fileNames }) => lineLabel(line, fileNames));
  const isSelected = useYourRaft(({ selectedObservation }) => selectedObservation === line.observation);
  return (
    <button
      type="button"
      className={className}
      aria-current={isSelected}
      onClick={() => yourRaftActions.selectObservation(line.observation)}
    >
      {isCapitalized ? label.replace(/^line /, 'Line ') : label}
    </button>
  );
}

/** Lists lines in parentheses after a sentence. */
export function LineLinks({ lines }: { readonly lines: readonly ObservedLine[] }): ReactNode {
  if (lines.length === 0) return null;
  return <> ({lines.flatMap((line, i) => [i > 0 && ', ', <LineLink key={i} line={line} />])})</>;
}
