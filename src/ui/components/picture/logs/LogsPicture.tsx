import { range } from 'd3';
import { columnCenter, INDEX_ROW_HEIGHT, rowY } from '../../../geometry/picture/logs/grid.ts';
import { lineWidth } from '../../../geometry/picture/text.ts';
import { Description } from '../parts/Description.tsx';
import { PictureText } from '../parts/PictureText.tsx';
import { FIELD_TITLES } from '../state/field-values.ts';
import type { PictureViewProps } from '../types.ts';
import { CommitBrackets } from './CommitBrackets.tsx';
import { describeLogs } from './description.ts';
import { FOOTER_LINE_HEIGHT, layOutLogs, type LogsLayout } from './layout.ts';
import { MessageArrows } from './MessageArrows.tsx';
import { PartitionLines } from './PartitionLines.tsx';
import { PictureLogRow } from './PictureLogRow.tsx';

/** The servers' logs, one above the other as in the figures of the paper. */
export function LogsPicture({ scene, width, height, hidesVerdicts }: PictureViewProps) {
  const layout = layOutLogs(scene, width, height, hidesVerdicts);
  const { servers, rows, columns, bracketY, footer, margin } = layout;
  const rowYs = new Map(servers.map(({ id }, row) => [id, rowY(rows, row)]));
  return (
    <>
      <Description text={describeLogs(scene, servers, columns, hidesVerdicts)} width={width} height={height} />
      <Titles layout={layout} />
      <PartitionLines layout={layout} />
      {servers.map(({ id }, row) => (
        <PictureLogRow key={id} {...{ scene, layout, row, hidesVerdicts }} />
      ))}
      <MessageArrows messages={scene.messages} left={layout.logsRight + 4} rowYs={rowYs} />
      {bracketY !== null && !hidesVerdicts && <CommitBrackets {...{ scene, servers, columns }} y={bracketY} />}
      {footer.lines.map((line, i) => (
        <PictureText key={i} x={margin} y={footer.top + (i + 0.5) * FOOTER_LINE_HEIGHT} size={22} isBold {...line} />
      ))}
    </>
  );
}

/** The indexes above the logs, and the titles of the columns beside them. Long indexes are shown only at intervals. */
function Titles({ layout: { rows, columns, fieldColumns, margin } }: { readonly layout: LogsLayout }) {
  const y = Math.max(INDEX_ROW_HEIGHT / 2, rows.firstY - rows.cellHeight / 2 - 26);
  const interval = Math.ceil((lineWidth(String(columns.last), 24, true) + 8) / columns.pitch);
  const indexes = range(columns.first, columns.last + 1).filter(
    (index) => (columns.last - index) % interval === interval - 1,
  );
  return (
    <>
      <PictureText x={margin + 4} y={y - 3} text="Index" size={22} tone="muted" />
      {indexes.map((index) => (
        <PictureText
          key={index}
          x={columnCenter(columns, index)}
          y={y}
          text={String(index)}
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
          text={FIELD_TITLES[field]}
          size={22}
          anchor="middle"
          isBold
        />
      ))}
    </>
  );
}
