import { IndexPointer } from '../../../components/log-entry/IndexPointer.tsx';
import { Drawing, ENTRY_SIZE, EntryDrawing } from './drawings.tsx';
import type { LegendGroup } from './types.ts';
import styles from './drawings.module.css';

const entryBox = { x: -22, y: -13.5, width: 44, height: 27, rx: 3 };

export const logMarks: LegendGroup = {
  title: 'Log entries',
  summary:
    'The number is the entry’s term. Special commands: no-op (empty entry), reg (new client session), * (duplicate, not executed again).',
  marks: [
    {
      name: 'Committed',
      drawing: <EntryDrawing state="committed" />,
      definition:
        'The leader that created the entry has replicated it on a majority, or a later entry in the same log is committed (§5.3). A server may not know this yet: its commitIndex shows what it knows.',
      example: 'log-replication',
    },
    {
      name: 'Not committed',
      drawing: <EntryDrawing state="open" />,
      definition: 'The entry is not on a majority. It may still be committed, or a later leader may overwrite it.',
      example: 'leader-crash-entry-survives',
    },
    {
      name: 'On a majority, not\u00a0committed',
      drawing: <EntryDrawing state="majority" />,
      definition:
        'A majority stores the entry, but the leader that created it did not replicate it on a majority during its term. A later leader may still overwrite the entry (§5.4.2, Figure 8).',
      example: 'figure-8-with-rule',
    },
    {
      name: 'Will be overwritten',
      drawing: <EntryDrawing state="removed" />,
      definition:
        'The entry conflicts with a committed entry, so it can never be committed. The server deletes it when the conflicting entries arrive from the leader (§5.3).',
      example: 'minority-partition',
    },
    {
      name: 'Missing',
      drawing: (
        <Drawing>
          <rect className={styles.future} {...entryBox} />
        </Drawing>
      ),
      definition: 'This server has no entry at this index, but another server does.',
      example: 'slow-follower',
    },
    {
      name: 'commitIndex',
      drawing: <EntryDrawing state="committed" marker="commitIndex" />,
      definition:
        'The bar follows the highest entry that this server knows to be committed. Followers learn the leader’s commitIndex from AppendEntries (Figure 2).',
      example: 'log-replication',
    },
    {
      name: 'Applied',
      drawing: <EntryDrawing state="committed" marker="applied" />,
      definition:
        'The line runs under the entries that this server has applied to its state machine. It ends at lastApplied (Figure 2).',
      example: 'log-replication',
    },
    {
      name: 'matchIndex, nextIndex',
      drawing: (
        <span className={styles.pointers}>
          <IndexPointer kind="match" />
          <IndexPointer kind="next" />
        </span>
      ),
      definition:
        'Select a leader to see these marks under each follower’s log. The filled triangle is matchIndex, the highest entry known to be replicated there. The hollow triangle is nextIndex, the next entry to send (§5.3).',
      example: 'figure-7',
    },
    {
      name: 'Configuration entry',
      drawing: <EntryDrawing state="committed" cutCornersSize={ENTRY_SIZE} />,
      definition:
        'The entry changes the set of servers in the cluster. By default, each server uses the latest configuration in its log, even before the entry is committed (§6).',
      example: 'one-by-one',
    },
    {
      name: 'Snapshot',
      drawing: (
        <Drawing>
          <rect className={styles.hollow} {...entryBox} x={-18} y={-16} />
          <rect className={styles.hatched} {...entryBox} y={-12} />
          <text className={styles.label} y="6">
            1–8
          </text>
        </Drawing>
      ),
      definition:
        'The server has replaced these entries with a snapshot of its state machine, which is called log compaction (§7).',
      example: 'own-snapshots',
    },
  ],
};
