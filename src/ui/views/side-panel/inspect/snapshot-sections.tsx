import { findIncomingSnapshot } from '../../../components/incoming-snapshot.ts';
import { configurationText, formatUpTo } from '../../../../narration/index.ts';
import { useStore, type ServerState } from '../../../store/index.ts';
import { FieldRow, FieldList, PanelSection } from '../shared/parts.tsx';
import { sidePanelText } from '../shared/text.ts';

const labels = {
  title: 'Snapshot',
  note: 'The snapshot replaces the log entries that the server has discarded.',
  members: 'configuration',
  contents: 'contents',
  keys: (count: number) => (count === 1 ? '1 key-value pair' : `${count} key-value pairs`),
  receiving: 'receiving',
  chunksReceived: (last: number, from: number, parts: number, total: number) =>
    `snapshot ${formatUpTo(last)} from ${sidePanelText.server(from)}, chunks received: ${parts} of ${total}`,
  sending: (to: number) => `sending to ${sidePanelText.server(to)}`,
  currentChunk: (last: number, part: number, total: number) =>
    `snapshot ${formatUpTo(last)}, chunk ${part} of ${total}`,
} as const;

interface Props {
  readonly server: ServerState;
}

/** The server's snapshot, with the field names from Figure 13 of the paper. */
export function StoredSnapshotSection({ server: { snapshotIndex, snapshot } }: Props) {
  return (
    snapshot && (
      <PanelSection title={labels.title} note={labels.note}>
        <FieldList>
          <FieldRow name="lastIncludedIndex">{snapshotIndex}</FieldRow>
          <FieldRow name="lastIncludedTerm">{snapshot.term}</FieldRow>
          <FieldRow name={labels.members}>{configurationText(snapshot.members)}</FieldRow>
          <FieldRow name={labels.contents}>{labels.keys(snapshot.keys)}</FieldRow>
        </FieldList>
      </PanelSection>
    )
  );
}

/** The progress of a snapshot that the server is receiving. */
export function IncomingSnapshotSection({ server: { id } }: Props) {
  const servers = useStore((state) => state.servers);
  const arriving = findIncomingSnapshot({ servers }, id);
  if (arriving === null) return null;
  const { last, from, receivedChunks, totalChunks } = arriving;
  return <FieldRow name={labels.receiving}>{labels.chunksReceived(last, from, receivedChunks, totalChunks)}</FieldRow>;
}

/** The snapshots that a leader is sending, each with its current chunk. */
export const OutgoingSnapshotsSection = ({ server: { sending } }: Props) =>
  sending && (
    <FieldList>
      {sending.map(({ to, last, part, of: total }) => (
        <FieldRow key={to} name={labels.sending(to)}>
          {labels.currentChunk(last, part, total)}
        </FieldRow>
      ))}
    </FieldList>
  );
