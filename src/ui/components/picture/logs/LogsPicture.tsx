import { range } from 'd3';
import { createContext, type ReactNode, useContext } from 'react';
import { columnCenter, INDEX_ROW_HEIGHT, rowY } from '../../../geometry/picture/logs/grid.ts';
import { lineWidth, MIN_TEXT_SIZE } from '../../../geometry/picture/text.ts';
import { SERVER_FIELDS } from '../../fields/server-fields.ts';
import { Description } from '../parts/Description.tsx';
import { PictureText } from '../parts/PictureText.tsx';
import { OtherHalfContext } from '../split/other-half.ts';
import type { PictureViewProps } from '../types.ts';
import { CommitBrackets } from './CommitBrackets.tsx';
import { describeLogs } from './description.ts';
import { layOutLogs, type LogsLayout } from './layout.ts';
import styles from './logs.module.css';
import { MessageArrows } from './MessageArrows.tsx';
import { PartitionLines } from './PartitionLines.tsx';
import { PictureLogRow } from './PictureLogRow.tsx';
import { LogWordingContext } from './wording.ts';

export interface LogsOverlayProps {
  readonly scene: PictureViewProps['scene'];
  readonly layout: LogsLayout;
}

/** Step by step's marks and controls. They need both this layout and the app's state, which a picture must not read. */
export const LogsOverlayContext = createContext<((props: LogsOverlayProps) => ReactNode) | null>(null);

/**
 * The servers' logs, one above the other as in the paper. `hidesAnswerSpoilers` omits anything that would give away the
 * answer to a lesson's question.
 */
export function LogsPicture({ scene, width, height, hidesAnswerSpoilers }: PictureViewProps) {
  // When two runs are shown side by side, the layout considers both, so that they get the same geometry.
  const otherScene = useContext(OtherHalfContext);
  const renderOverlay = useContext(LogsOverlayContext);
  const layout = layOutLogs(scene, { width, height, hidesAnswerSpoilers, otherScene });
  const { servers, rows, columns, bracketY, footerLines, margin } = layout;
  const rowYs = new Map(servers.map(({ id }, row) => [id, rowY(rows, row)]));
  return (
    <>
      <Description text={describeLogs(scene, servers, columns, hidesAnswerSpoilers)} width={width} height={height} />
      {!scene.focus.hidesIndexes && (
        <Titles layout={layout} highlightedIndexes={(scene.focus.entries ?? []).map(({ index }) => index)} />
      )}
      <PartitionLines layout={layout} />
      {servers.map(({ id }, row) => (
        <PictureLogRow key={id} scene={scene} layout={layout} row={row} hidesAnswerSpoilers={hidesAnswerSpoilers} />
      ))}
      {renderOverlay?.({ scene, layout })}
      {layout.hasArrows && <MessageArrows messages={scene.messages} left={layout.logsRight + 4} rowYs={rowYs} />}
      {bracketY !== null && !hidesAnswerSpoilers && !scene.focus.hidesCommitLabels && (
        <CommitBrackets scene={scene} servers={servers} columns={columns} width={width} y={bracketY} />
      )}
      {footerLines.map((line, i) => (
        <PictureText key={i} x={margin} isBold {...line} />
      ))}
    </>
  );
}

interface TitlesProps {
  readonly layout: LogsLayout;
  readonly highlightedIndexes: readonly number[];
}

/**
 * The indexes above the logs, and the titles of the columns beside them. If the numbers don't fit, only every nth is
 * shown.
 */
function Titles({ layout: { rows, columns, fieldColumns, margin }, highlightedIndexes }: TitlesProps) {
  const y = Math.max(INDEX_ROW_HEIGHT / 2 + 5, rows.firstY - rows.cellHeight / 2 - 26);
  const size = columns.pitch < 44 ? 22 : 24;
  const labelWidth = Math.max(30, lineWidth(String(columns.last), size, true) + 6);
  const interval = Math.ceil(labelWidth / columns.pitch);
  const indexes = range(columns.first, columns.last + 1).filter(
    (index) => (columns.last - index) % interval === interval - 1,
  );
  return (
    <>
      <PictureText
        x={margin + 4}
        y={y - 3}
        text={useContext(LogWordingContext)?.indexTitle ?? 'Index'}
        size={MIN_TEXT_SIZE}
        tone="muted"
      />
      {indexes
        .filter((index) => highlightedIndexes.includes(index))
        .map((index) => (
          <rect
            key={index}
            className={styles.pointedOutIndex}
            x={columnCenter(columns, index) - labelWidth / 2}
            y={y - 15}
            width={labelWidth}
            height={30}
            rx={8}
          />
        ))}
      {indexes.map((index) => (
        <PictureText
          key={index}
          x={columnCenter(columns, index)}
          y={y}
          text={String(index)}
          size={size}
          anchor="middle"
          tone="muted"
          isBold
        />
      ))}
      {fieldColumns.map(({ field, left, right }) => (
        <PictureText
          key={field}
          x={(left + right) / 2}
          y={y}
          text={SERVER_FIELDS[field].title}
          size={MIN_TEXT_SIZE}
          anchor="middle"
          isBold
        />
      ))}
    </>
  );
}
