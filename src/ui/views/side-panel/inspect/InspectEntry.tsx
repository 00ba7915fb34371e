import { useMemo } from 'react';
import { pendingCommit, nextPendingCommit } from '../../../components/quorum/pending-decisions.ts';
import { useWorkerQuery } from '../../../hooks/use-worker-query.ts';
import { useStoreFields } from '../../../hooks/use-store-fields.ts';
import { Button } from '../../../kit/controls/index.ts';
import { TermBullet } from '../../../kit/glyphs/index.ts';
import { entryAt } from '../../../geometry/logs/cells.ts';
import { holdersOf, leaderOf, plainText, whyQuestionText } from '../../../../narration/index.ts';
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
  members: 'configuration',
  noop: 'no-op, which a new leader appends at the start of its term',
  effect: 'effect',
  repeats: (index: number) => `none, because it has the same clientId and sequence number as entry ${index}`,
  registers: (index: number) => `opens a session with clientId ${index}`,
  reads: 'none, because it only reads the state left by earlier entries',
  count: (ids: string, have: number, of: number) => `${ids} (${have} of ${of})`,
  stored: 'stored on',
  compacted: 'in a snapshot on',
  known: 'within commitIndex on',
  /** Where a rule is off, a commitIndex may pass what is not committed. */
  treatedAsCommitted: 'treated as committed by',
  committed: 'This entry is committed, so every future leader must have it.',
  everywhere: 'This entry is not committed yet, but it cannot be lost, because every server stores it (§5.4.2).',
  majority: 'This entry is stored on a majority, but it is not committed yet.',
  open: 'This entry is not committed yet.',
  doomed: 'This entry is not committed and will be overwritten.',
  /** For an entry from the starting logs, which may have been committed before the run began. */
  safety: {
    safe: 'This entry is safe: no future leader can overwrite it.',
    unsafe: 'This entry is not safe: a future leader can still overwrite it.',
    undecided: 'This entry comes from the initial logs, which don’t record whether it was committed.',
  },
  withOwn: (leader: number, term: number) =>
    `This entry is from an earlier term, so S${leader} can advance commitIndex past it only by replicating an entry from term ${term} on a majority (§5.4.2).`,
  whyHere: (index: number) => `Why is entry ${index} here?`,
  whyNot: (index: number) => `Why is entry ${index} not committed?`,
  isSafe: (index: number) => `Is entry ${index} safe?`,
} as const;

/** One entry wherever it is. The same index and term is the same entry (Log Matching), unless a term had two leaders. */
export function InspectEntry({ server, index, term }: { server: number; index: number; term: number }) {
  const logs = useStore((state) => state.logs);
  const servers = useStore((state) => state.servers);
  const size = useStore((state) => state.size);
  const leader = useStore((state) => leaderOf(state)?.id);
  const isIt = (one: State['logs']['entries'][number] | undefined) => one?.index === index && one.term === term;
  const own = logs.rows[server]?.[index - logs.first] ?? -1;
  const place = isIt(logs.entries[own]) ? own : logs.entries.findIndex(isIt);
  const entry = logs.entries[place];
  const holders = holdersOf({ logs, servers, size }, place);
  const isStarting = entry?.historyUnknown === true && !entry.doomed;
  const absence = useNotCommitted(index, term, isStarting || holders.length === size);
  const spread = absence?.everywhere ? 'everywhere' : 'majority';
  if (entry === undefined) return <MissingSelection kind="entry" />;
  // A crash takes what a server knew, though its commitIndex stays to be drawn.
  const knowing = holders.filter((id) => servers[id]!.status !== 'down' && servers[id]!.commitIndex >= index);
  const packed = holders.filter((id) => servers[id]!.snapshotIndex >= index);
  return (
    <>
      <SelectionTitle
        glyph={<TermBullet term={term} size={34} />}
        title={labels.title(index)}
        lead={
          isStarting
            ? labels.safety[absence?.safety ?? 'undecided']
            : labels[entry.committed ? 'committed' : entry.doomed ? 'doomed' : entry.majority ? spread : 'open']
        }
      />
      <FieldList>
        <FieldRow name={labels.term}>{term}</FieldRow>
        <FieldRow name={entry.kind === 'configuration' ? labels.members : labels.command}>
          {entry.kind === 'noop' ? labels.noop : entry.command}
        </FieldRow>
        {effectOf(entry) && <FieldRow name={labels.effect}>{effectOf(entry)}</FieldRow>}
        <FieldRow name={labels.stored}>{labels.count(sidePanelText.servers(holders), holders.length, size)}</FieldRow>
        {packed.length > 0 && <FieldRow name={labels.compacted}>{sidePanelText.servers(packed)}</FieldRow>}
        <FieldRow name={entry.committed || knowing.length === 0 ? labels.known : labels.treatedAsCommitted}>
          {sidePanelText.servers(knowing)}
        </FieldRow>
      </FieldList>
      <div className={styles.commands}>
        <Button onClick={() => actions.setPanelTab('why')}>
          {packed.includes(server) && server === leader
            ? plainText(whyQuestionText({ about: 'unsent', server, index }))
            : entry.committed
              ? labels.whyHere(index)
              : (isStarting ? labels.isSafe : labels.whyNot)(index)}
        </Button>
        <ModelCheckerButton />
        <CompactToEntry server={server} index={index} />
      </div>
      {!entry.committed && <Agreeing index={index} term={term} />}
    </>
  );
}

/** '' for an entry that does what it says. */
function effectOf({ index, command, repeats }: State['logs']['entries'][number]): string {
  if (repeats !== undefined) return labels.repeats(repeats);
  if (command === 'register') return labels.registers(index);
  return command.startsWith('get ') ? labels.reads : '';
}

/** Who must agree for a leader that has the entry to commit it; of an older term it waits for one of the leader's own (CM-1). */
function Agreeing({ index, term }: { index: number; term: number }) {
  const state = useStoreFields('size', 'servers', 'members', 'network', 'logs', 'unsafe');
  const leader = state.servers[leaderOf(state)?.id ?? 0];
  if (leader === undefined || entryAt(state.logs, leader.id, index)?.term !== term) return null;
  const isOwn = term === leader.currentTerm || state.unsafe.includes('commitsByCount');
  return (
    <>
      {!isOwn && <PanelNote>{labels.withOwn(leader.id, leader.currentTerm)}</PanelNote>}
      <QuorumSection decision={isOwn ? pendingCommit(state, leader, index) : nextPendingCommit(state, leader)} isPart />
    </>
  );
}

type NotCommitted = Extract<Explanation['diagnosis'], { kind: 'notCommitted' }>;

/** Asks the worker whether an entry can still be lost, because that also depends on the messages in flight. */
function useNotCommitted(index: number, term: number, isNeeded: boolean): NotCommitted | null {
  const question = useMemo(
    () => (isNeeded ? ({ about: 'entry', server: 1, index, term } as const) : null),
    [index, term, isNeeded],
  );
  const answer = useWorkerQuery(loadExplanation, question);
  return answer?.diagnosis?.kind === 'notCommitted' ? answer.diagnosis : null;
}
