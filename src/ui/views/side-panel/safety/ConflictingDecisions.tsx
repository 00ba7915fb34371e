import { type QuorumGridRow, QuorumGrid } from '../../../components/quorum/QuorumGrid.tsx';
import { NarrationText } from '../../../components/text/NarrationText.tsx';
import {
  disjointQuorumsText,
  type QuorumRow,
  serversText,
  shortServerSet,
  violationHeadline,
} from '../../../../narration/index.ts';
import type { QuorumConflict } from '../../../../history/explain/types.ts';
import { actions, useStore, selectSelectedEventId } from '../../../store/index.ts';
import { PanelNote, SelectionTitle } from '../shared/parts.tsx';
import styles from './SafetyTab.module.css';

const labels = {
  grid: 'The quorum behind each decision',
  groups: { all: '', old: 'C_old ', new: 'C_new ' },
  group: (row: QuorumRow) => `in ${labels.groups[row.group]}${shortServerSet(row.members)}`,
  count: ({ agreeingServers, members }: QuorumRow) => `${agreeingServers.length} of ${members.length}`,
  isMajority: 'majority',
  noMajority: 'no majority',
  row: (number: number, name: string, row: QuorumRow) =>
    `${number} ${name}: ${serversText(row.agreeingServers)}, ${labels.count(row)} ${labels.group(row)}.`,
  inBoth: 'In both',
  none: 'none',
  disjoint: 'No server is in both quorums.',
  overlapping: 'The two quorums overlap, so the configurations did not cause this violation.',
} as const;

/** Shows the quorums behind two conflicting elections or commits, and whether any server was in both (Figure 10). */
export function ConflictingDecisions({ conflict }: { readonly conflict: QuorumConflict }) {
  const selectedEvent = useStore(selectSelectedEventId);
  const { title, decisions, overlappingServers: sharedServers } = disjointQuorumsText(conflict);
  const rows = decisions.flatMap(({ decision, name, rows: quorumRows }, i) =>
    // In joint consensus, a decision has one row for C_old and one for C_new.
    quorumRows.map((row, rowIndex): QuorumGridRow => {
      const isMajority = row.agreeingServers.length >= row.quorumSize;
      const linkProps = { onOpen: () => actions.selectWithoutSwitchingTab({ kind: 'event', event: decision.event }) };
      return {
        name: rowIndex === 0 && <DecisionName number={i + 1} name={name} />,
        note: labels.group(row),
        members: row.members,
        agreedServers: row.agreeingServers,
        countText: labels.count(row),
        countCaption: isMajority ? labels.isMajority : labels.noMajority,
        ...(!isMajority && { tone: 'danger' }),
        accessibleDescription: labels.row(i + 1, name, row),
        term: decision.term,
        ...(rowIndex === 0 && { ...linkProps, isOpen: decision.event === selectedEvent }),
      };
    }),
  );
  return (
    <section className={styles.conflict}>
      <SelectionTitle
        title={title}
        subtitle={<NarrationText parts={violationHeadline(conflict.violation)} showsTermsInCircles />}
      />
      <QuorumGrid label={labels.grid} rows={rows} {...(decisions.length > 1 && { overlapRow: overlapRow(conflict) })} />
      {sharedServers.length > 0 && (
        <PanelNote size="lead">
          {sharedServers.map(({ server, text }) => `S${server}: ${text}.`).join(' ')} {labels.overlapping}
        </PanelNote>
      )}
    </section>
  );
}

const DecisionName = ({ number, name }: { readonly number: number; readonly name: string }) => (
  <>
    <span className={styles.decision}>{number}</span> {name}
  </>
);

function overlapRow({ overlap, violation }: QuorumConflict): QuorumGridRow {
  const servers = overlap.map(({ server }) => server);
  const isDisjoint = servers.length === 0;
  return {
    name: labels.inBoth,
    note: '',
    members: [],
    agreedServers: servers,
    countText: isDisjoint ? labels.none : serversText(servers),
    countCaption: '',
    ...(isDisjoint && { tone: 'danger' }),
    accessibleDescription: isDisjoint ? labels.disjoint : `${labels.inBoth}: ${serversText(servers)}.`,
    term: violation.term,
  };
}
