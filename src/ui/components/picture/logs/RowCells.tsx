import { range } from 'd3';
import type { Index } from '../../../../raft/core/types.ts';
import type { ServerState } from '../../../../workers/simulation/frame/types.ts';
import type { Scene } from '../../../../workers/simulation/scene/types.ts';
import { entryAt } from '../../../geometry/logs/cells.ts';
import { cellBox, type LogColumns } from '../../../geometry/picture/logs/grid.ts';
import { type Box, insetBox } from '../../../geometry/plane.ts';
import { Target } from '../parts/Target.tsx';
import { commandTexts, describeEntry, entryLook } from './entry-text.ts';
import { EntryShape } from './EntryShape.tsx';
import styles from './logs.module.css';
import { SnapshotBlock } from './SnapshotBlock.tsx';

interface RowCellsProps {
  readonly scene: Scene;
  readonly server: ServerState;
  readonly columns: LogColumns;
  readonly y: number;
  readonly height: number;
  readonly hidesVerdicts: boolean;
}

const rectOf = ({ left, top, right, bottom }: Box) => ({ x: left, y: top, width: right - left, height: bottom - top });

/** One server's log: its snapshot, its entries, and empty slots after them. */
export function RowCells({ scene, server, columns, y, height, hidesVerdicts }: RowCellsProps) {
  const { logs, focus } = scene;
  const { id, snapshotIndex } = server;
  const details = scene.logDetails[id - 1];
  const boxAt = (index: Index): Box => cellBox(columns, index, y, height);
  const indexes = range(columns.first, columns.last + 1);
  const isPointedOut = (index: Index): boolean =>
    index <= server.lastIndex &&
    (focus.entries ?? []).some((entry) => entry.index === index && (entry.server ?? id) === id);
  const snapshotBox = { ...boxAt(columns.first), right: boxAt(Math.min(snapshotIndex, columns.last)).right };
  return (
    <g data-draws={`log:${id}`}>
      {indexes.filter(isPointedOut).map((index) => (
        <rect key={index} className={styles.pointedOut} {...rectOf(insetBox(boxAt(index), -6))} rx={10} />
      ))}
      {snapshotIndex >= columns.first && (
        <SnapshotBlock
          server={server}
          store={details?.snapshotStore ?? []}
          showsMetadata={focus.fields?.includes('snapshot') ?? false}
          box={snapshotBox}
        />
      )}
      {indexes.map((index) => {
        const box = boxAt(index);
        if (index <= snapshotIndex) return <g key={index} data-draws={`entry:${id}:${index}`} />;
        const entry = entryAt(logs, id, index);
        if (entry === undefined) return <rect key={index} className={styles.emptySlot} {...rectOf(box)} rx={6} />;
        return (
          <Target
            key={index}
            target={{ kind: 'entry', server: id, index }}
            label={`S${id}, ${describeEntry(entry, hidesVerdicts)}`}
            box={insetBox(box, -5)}
          >
            <g data-draws={`entry:${id}:${index}`}>
              <EntryShape
                term={entry.term}
                commands={commandTexts(entry)}
                look={entryLook(entry)}
                isConfiguration={entry.kind === 'configuration'}
                box={box}
              />
            </g>
          </Target>
        );
      })}
    </g>
  );
}
