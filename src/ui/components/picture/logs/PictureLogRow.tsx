import { RoleShape } from '../../../kit/glyphs/index.ts';
import { hasColumn, LABEL_HEIGHT, rowY } from '../../../geometry/picture/logs/grid.ts';
import type { ServerState } from '../../../../workers/simulation/frame/types.ts';
import type { Scene } from '../../../../workers/simulation/scene/types.ts';
import { Dimmed } from '../parts/Dimmed.tsx';
import { isServerInFocus } from '../parts/focus.ts';
import { PictureServer } from '../parts/PictureServer.tsx';
import { PictureText } from '../parts/PictureText.tsx';
import { describeServer } from '../parts/server-text.ts';
import { Target } from '../parts/Target.tsx';
import { fieldValue } from '../state/field-values.ts';
import { FieldCell } from '../state/FieldCell.tsx';
import { DeletedEntries } from './DeletedEntries.tsx';
import { deletionLabel } from './description.ts';
import { commandTexts, entryRangeText } from './entry-text.ts';
import type { LogsLayout } from './layout.ts';
import { type NoteLine, rowNote } from './message-notes.ts';
import { MessageLane, MIN_LANE_HEIGHT } from './MessageLane.tsx';
import { RowCells } from './RowCells.tsx';
import { RowNote } from './RowNote.tsx';
import type { RowPointer } from './row-pointers.ts';
import { RowPointers } from './RowPointers.tsx';

interface PictureLogRowProps {
  readonly scene: Scene;
  readonly layout: LogsLayout;
  /** The row's position, starting at 0. */
  readonly row: number;
  readonly hidesVerdicts: boolean;
}

const MAX_DELETED_HEIGHT = 44;
/** A lower row has no room for a server's full symbol. */
const MIN_PITCH_FOR_SYMBOL = 50;

/** One server in the logs view: its symbol, its log, and everything that is said about them. */
export function PictureLogRow({ scene, layout, row, hidesVerdicts }: PictureLogRowProps) {
  const { servers, rows, columns, notes, fieldColumns, logsRight } = layout;
  const server = servers[row]!;
  const details = scene.logDetails[server.id - 1]!;
  const y = rowY(rows, row);
  const [top, bottom] = [y - rows.cellHeight / 2, y + rows.cellHeight / 2];
  const below = planSpaceBelow(scene, layout, row);
  const lane = planLane(scene, layout, row);
  const shownIds = servers.map(({ id }) => id);
  return (
    <Dimmed when={!isServerInFocus(scene.focus, server.id)}>
      <RowHead server={server} left={layout.margin} y={y} pitch={rows.pitch} />
      <RowCells {...{ scene, server, columns, y, hidesVerdicts }} height={rows.cellHeight} />
      <RowPointers pointers={below.pointers} {...{ columns, top, bottom }} right={logsRight + 30} />
      {below.deletedHeight > 0 && (
        <DeletedEntries
          entries={below.deleted}
          label={deletionLabel(server, details)}
          columns={columns}
          top={bottom + below.height - below.deletedHeight}
          height={below.deletedHeight}
        />
      )}
      {lane && <MessageLane {...lane} checks={details.consistencyChecks} columns={columns} />}
      {notes && (
        <RowNote
          lines={[...rowNote(scene, server.id, shownIds), ...below.noteLines]}
          x={notes.left}
          y={y}
          width={notes.right - notes.left}
          height={Math.min(rows.pitch + 2, 2 * y)}
        />
      )}
      {fieldColumns.map(({ field, left, right }) => {
        const halfHeight = Math.min(rows.pitch - 8, 96) / 2;
        const boxTop = Math.max(y - halfHeight, top - 4);
        return (
          <FieldCell
            key={field}
            value={fieldValue(scene, server, field)}
            box={{ left, right, top: boxTop, bottom: boxTop + 2 * halfHeight }}
            draws={`field:${field}:${server.id}`}
          />
        );
      })}
    </Dimmed>
  );
}

/** Deleted entries are drawn below their row if they fit. Otherwise, a pointer or a note names them. */
function planSpaceBelow(scene: Scene, { servers, rows, columns, pointers: allPointers }: LogsLayout, row: number) {
  const server = servers[row]!;
  const details = scene.logDetails[server.id - 1]!;
  const deleted = details.deletedEntries.filter(({ index }) => hasColumn(columns, index));
  const pointers = allPointers[row]!;
  const pointersHeight = pointers.length > 0 ? LABEL_HEIGHT : 0;
  const plan = { pointers, deleted, deletedHeight: 0, height: pointersHeight, noteLines: [] as NoteLine[] };
  const [first] = deleted;
  if (first === undefined) return plan;
  const deletedHeight = Math.min(MAX_DELETED_HEIGHT, rows.gap - pointersHeight - 6);
  if (deletedHeight >= 24) return { ...plan, deletedHeight, height: pointersHeight + deletedHeight + 3 };
  const isShort = deleted.length === 1 && commandTexts(first)[0]!.length <= 8;
  const what = isShort ? commandTexts(first)[0] : entryRangeText(first.index, deleted.at(-1)!.index);
  const text = `${what} ${deletionLabel(server, details)}`;
  if (rows.gap < LABEL_HEIGHT) return { ...plan, noteLines: [{ text, tone: 'danger', isBold: true } as const] };
  const pointer: RowPointer = { index: first.index, shape: 'hollowTriangle', text, isBold: true };
  return { ...plan, pointers: [...pointers, pointer] };
}

/** The lane is on the side of the row that faces the sender, if there is room for it. */
function planLane(scene: Scene, layout: LogsLayout, row: number) {
  const { id } = layout.servers[row]!;
  const message = scene.messages.findLast(({ type, to }) => type === 'AppendEntries' && to === id);
  if (message === undefined) return null;
  const rowAbove = message.from < id && row > 0 ? row - 1 : row;
  const usedHeight = planSpaceBelow(scene, layout, rowAbove).height;
  const height = layout.rows.gap - usedHeight;
  const top = rowY(layout.rows, rowAbove) + layout.rows.cellHeight / 2 + usedHeight;
  return height < MIN_LANE_HEIGHT ? null : { message, y: top + height / 2, height };
}

interface RowHeadProps {
  readonly server: ServerState;
  readonly left: number;
  readonly y: number;
  readonly pitch: number;
}

function RowHead({ server, left, y, pitch }: RowHeadProps) {
  const { id, role, status, currentTerm } = server;
  if (pitch >= MIN_PITCH_FOR_SYMBOL) {
    const radius = Math.max(20, Math.min(34, Math.floor(pitch / 2.8)));
    return <PictureServer server={server} x={left + 36} y={y} radius={radius} />;
  }
  const box = { left: left - 2, top: y - pitch / 2, right: left + 84, bottom: y + pitch / 2 };
  return (
    <Target target={{ kind: 'server', server: id }} label={describeServer(server)} box={box}>
      <g transform={`translate(${left + 16} ${y})`} aria-hidden="true">
        <RoleShape role={role} status={status} term={currentTerm} radius={12} />
      </g>
      <PictureText x={left + 38} y={y} text={`S${id}`} size={22} isBold draws={`server:${id}`} />
    </Target>
  );
}
