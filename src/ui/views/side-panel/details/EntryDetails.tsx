import { useMemo } from 'react';
import { pendingCommit, nextPendingCommit } from '../../../components/quorum/pending-decisions.ts';
import { useWorkerQuery } from '../../../hooks/use-worker-query.ts';
import { useStoreFields } from '../../../hooks/use-store-fields.ts';
import { Button } from '../../../kit/controls/index.ts';
import { TermBullet } from '../../../kit/glyphs/index.ts';
import { entryAt } from '../../../geometry/logs/cells.ts';
import { serversStoringEntry, leaderOf, plainText, whyQuestionText } from '../../../../narration/index.ts';
import { actions, type Explanation, useStore, type State } from '../../../store/index.ts';
import { ModelCheckerButton } from '../shared/model-checker-links.tsx';
import { QuorumSection } from '../membership/QuorumSection.tsx';
import { FieldRow, FieldList, MissingSelection, PanelNote, SelectionTitle } from '../shared/parts.tsx';
import { loadExplanation } from '../why/explanation.ts';
import styles from '../shared/parts.module.css';
import { sidePanelText } from '../shared/text.ts';
import { CompactToEntry } from './CompactToEntry.tsx';

const labels = {
  title: (index: number) => `Entry ${index}`,
  term: 'term',
  command: 'command',
  configuration: 'configuration',
  noop: 'no-op, which a new leader appends at the start of its term',
  effect: 'effect',
  duplicateEffect: (index: number) => `none, because it has the same clientId and sequence number as entry ${index}`,
  registrationEffect: (index: number) => `opens a session with clientId ${index}`,
  readEffect: 'none, because it only reads the state left by earlier entries',
  count: (ids: string, holderCount: number, total: number) => `${ids} (${holderCount} of ${total})`,
  stored: 'stored on',
  compacted: 'in a snapshot on',
  withinCommitIndex: 'within commitIndex on',
  /** With a disabled rule, a commitIndex can cover an uncommitted entry. */
  treatedAsCommitted: 'treated as committed by',
  committed: 'This entry is committed, so every future leader must have it.',
  everywhere: 'This entry is not committed yet, but it cannot be lost, because every server stores it (§5.4.2).',
  majority: 'This entry is stored on a majority, but it is not committed yet.',
  uncommitted: 'This entry is not committed yet.',
  willBeOverwritten: 'This entry is not committed and will be overwritten.',
  /** For an entry from the starting logs, which may have been committed before the run began. */
  safety: {
    safe: 'This entry is safe: no future leader can overwrite it.',
    unsafe: 'This entry is not safe: a future leader can still overwrite it.',
    undecided: 'This entry comes from the initial logs, which don’t record whether it was committed.',
  },
  needsCurrentTermEntry: (leader: number, term: number) =>
    `This entry is from an earlier term, so S${leader} can advance commitIndex past it only by replicating an entry from term ${term} on a majority (§5.4.2).`,
  whyHere: (index: number) => `Why is entry ${index} here?`,
  whyNot: (index: number) => `Why is entry ${index} not committed?`,
  isSafe: (index: number) => `Is entry ${index} safe?`,
} as const;

/**
 * Inspects an entry across all logs. By Log Matching, the index and term identify it, unless a term had two leaders.
 */
export function EntryDetails({ server, index, term }: { server: number; index: number; term: number }) {
  const logs = useStore((state) => state.logs);
  const servers = useStore((state) => state.servers);
  const serverCount = useStore((state) => state.serverCount);
  const leader = useStore((state) => leaderOf(state)?.id);
  const matches = (cell: State['logs']['entries'][number] | undefined) => cell?.index === index && cell.term === term;
  // `logs.rows` holds each server's positions in `logs.entries`, starting at index `logs.first`.
  const ownPosition = logs.rows[server]?.[index - logs.first] ?? -1;
  const position = matches(logs.entries[ownPosition]) ? ownPosition : logs.entries.findIndex(matches);
  const entry = logs.entries[position];
  const holders = serversStoringEntry({ logs, servers, serverCount }, position);
  const isFromInitialLogs = entry?.isCommitStatusUnknown === true && !entry.willBeOverwritten;
  const diagnosis = useNotCommittedDiagnosis(index, term, isFromInitialLogs || holders.length === serverCount);
  const replicationStatus = diagnosis?.isOnEveryServer ? 'everywhere' : 'majority';
  if (entry === undefined) return <MissingSelection kind="entry" />;
  // The servers whose commitIndex covers the entry.
  // A crashed server has lost its commitIndex. The state keeps the old value only so that it can be drawn.
  const informedServers = holders.filter((id) => servers[id]!.status !== 'down' && servers[id]!.commitIndex >= index);
  // Asks why the leader cannot send this entry, which it has compacted, to followers that are missing it.
  const whyCannotBeSent = { about: 'unsent', server, index } as const;
  const compactedOn = holders.filter((id) => servers[id]!.snapshotIndex >= index);
  return (
    <>
      <SelectionTitle
        glyph={<TermBullet term={term} size={34} />}
        title={labels.title(index)}
        subtitle={
          isFromInitialLogs
            ? labels.safety[diagnosis?.safety ?? 'undecided']
            : labels[
                entry.committed
                  ? 'committed'
                  : entry.willBeOverwritten
                    ? 'willBeOverwritten'
                    : entry.isOnMajority
                      ? replicationStatus
                      : 'uncommitted'
              ]
        }
      />
      <FieldList>
        <FieldRow name={labels.term}>{term}</FieldRow>
        <FieldRow name={entry.kind === 'configuration' ? labels.configuration : labels.command}>
          {entry.kind === 'noop' ? labels.noop : entry.command}
        </FieldRow>
        {effectOf(entry) && <FieldRow name={labels.effect}>{effectOf(entry)}</FieldRow>}
        <FieldRow name={labels.stored}>
          {labels.count(sidePanelText.servers(holders), holders.length, serverCount)}
        </FieldRow>
        {compactedOn.length > 0 && <FieldRow name={labels.compacted}>{sidePanelText.servers(compactedOn)}</FieldRow>}
        <FieldRow
          name={entry.committed || informedServers.length === 0 ? labels.withinCommitIndex : labels.treatedAsCommitted}
        >
          {sidePanelText.servers(informedServers)}
        </FieldRow>
      </FieldList>
      <div className={styles.commands}>
        <Button onClick={() => actions.openPanel('why')}>
          {compactedOn.includes(server) && server === leader
            ? plainText(whyQuestionText(whyCannotBeSent))
            : entry.committed
              ? labels.whyHere(index)
              : (isFromInitialLogs ? labels.isSafe : labels.whyNot)(index)}
        </Button>
        <ModelCheckerButton />
        <CompactToEntry server={server} index={index} />
      </div>
      {!entry.committed && <CommitQuorum index={index} term={term} />}
    </>
  );
}

/** Describes the effect of a duplicate, a session registration or a read. Returns '' for any other entry. */
function effectOf({ index, command, duplicateOfIndex }: State['logs']['entries'][number]): string {
  if (duplicateOfIndex !== undefined) return labels.duplicateEffect(duplicateOfIndex);
  if (command === 'register') return labels.registrationEffect(index);
  return command.startsWith('get ') ? labels.readEffect : '';
}

/**
 * Shows the quorum that the leader needs to commit the entry. For an entry from an earlier term, that is the quorum for
 * an entry from the leader's own term (§5.4.2).
 */
function CommitQuorum({ index, term }: { index: number; term: number }) {
  const state = useStoreFields('serverCount', 'servers', 'membership', 'network', 'logs', 'disabledRules');
  const leader = state.servers[leaderOf(state)?.id ?? 0];
  if (leader === undefined || entryAt(state.logs, leader.id, index)?.term !== term) return null;
  // With the commit rule disabled, a majority commits an entry from any term.
  const canCommitDirectly = term === leader.currentTerm || state.disabledRules.includes('commitsByCount');
  return (
    <>
      {!canCommitDirectly && <PanelNote>{labels.needsCurrentTermEntry(leader.id, leader.currentTerm)}</PanelNote>}
      <QuorumSection
        decision={canCommitDirectly ? pendingCommit(state, leader, index) : nextPendingCommit(state, leader)}
        isSubsection
      />
    </>
  );
}

type NotCommitted = Extract<Explanation['diagnosis'], { kind: 'notCommitted' }>;

/** Asks the worker whether an entry can still be lost, because that also depends on the messages in flight. */
function useNotCommittedDiagnosis(index: number, term: number, isNeeded: boolean): NotCommitted | null {
  const question = useMemo(
    () => (isNeeded ? ({ about: 'entry', server: 1, index, term } as const) : null),
    [index, term, isNeeded],
  );
  const answer = useWorkerQuery(loadExplanation, question);
  return answer?.diagnosis?.kind === 'notCommitted' ? answer.diagnosis : null;
}
