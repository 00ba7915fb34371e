import { pluralize, formatSpan } from '../../../../narration/index.ts';
import { type ServerState, useStore } from '../../../store/index.ts';
import { FieldRow, PanelNote, PanelSection, PanelTable } from '../shared/parts.tsx';
import { sidePanelText } from '../shared/text.ts';

const labels = {
  reads: 'waiting reads',
  waits: ({ count, waitsFor, readIndex, round }: NonNullable<ServerState['reads']>) => {
    const what = {
      commit: 'a commit in its own term (RI-1)',
      round: `a majority to answer round ${round} (RI-3)`,
      leader: 'the leader’s readIndex (RI-5)',
      apply: `entry ${readIndex} to be applied (RI-4)`,
    }[waitsFor];
    return `${count}, ${count > 1 ? 'the oldest ' : ''}for ${what}`;
  },
  lease: 'lease',
  left: (left: number) => {
    if (left === Infinity) return 'stands still with its clock';
    return left > 0 ? `ends in ${formatSpan(left)} of true time` : 'has run out';
  },
  clock: 'clock',
  rate: (rate: number) => `runs at ${rate} % of the right speed`,
  sessions: 'Sessions',
  sessionsNote: 'Part of the state machine: the last command of each, and its answer.',
  head: ['clientId', 'sequenceNum', 'response'],
  more: (count: number) => `And ${pluralize(count, 'older session', 'older sessions')}.`,
} as const;

/** Fields of a server's volatile state that concern reads; most servers have none. */
export function ReadStateFields({ server: { reads, lease, clockRate } }: { readonly server: ServerState }) {
  const now = useStore(({ clock }) => (lease ? clock : 0));
  return (
    <>
      {reads && <FieldRow name={labels.reads}>{labels.waits(reads)}</FieldRow>}
      {lease && <FieldRow name={labels.lease}>{labels.left(lease.ends - now)}</FieldRow>}
      {clockRate !== undefined && <FieldRow name={labels.clock}>{labels.rate(clockRate)}</FieldRow>}
    </>
  );
}

export function SessionTable({ server: { sessions } }: { readonly server: ServerState }) {
  if (!sessions) return null;
  const { newest, count } = sessions;
  return (
    <PanelSection title={labels.sessions} note={labels.sessionsNote}>
      <PanelTable head={labels.head}>
        {newest.map(({ clientId, client, sequenceNum, response }) => (
          <tr key={clientId}>
            <th scope="row">
              {clientId}
              {client > 0 && ` (${sidePanelText.client(client)})`}
            </th>
            <td>{sequenceNum || '–'}</td>
            <td>{response}</td>
          </tr>
        ))}
      </PanelTable>
      {count > newest.length && <PanelNote size="small">{labels.more(count - newest.length)}</PanelNote>}
    </PanelSection>
  );
}
