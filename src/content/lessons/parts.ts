/** The parts of the syllabus, in teaching order. */
import type { SyllabusPart } from './types.ts';

export const SYLLABUS_PARTS: readonly SyllabusPart[] = [
  {
    id: 'first-steps',
    title: 'First steps',
    goal: 'From one copy to a cluster that keeps what it has promised and heals itself.',
  },
  { id: 'elections', title: 'Elections', goal: 'How one leader comes about, and why it may take a second try.' },
  { id: 'replication', title: 'Replication', goal: 'How entries reach the others, and when they are committed.' },
  { id: 'safety', title: 'Safety', goal: 'Which rules keep a committed entry, and what happens without one of them.' },
  { id: 'partitions', title: 'Partitions', goal: 'What each side of a broken network can do and cannot do.' },
  {
    id: 'loss',
    title: 'Loss and sizes',
    goal: 'What a crash may take, what it must not, and how many servers to have.',
  },
  {
    id: 'availability',
    title: 'Staying available',
    goal: 'How real systems keep a good leader, end a useless one, and hand over without a gap.',
  },
  {
    id: 'snapshots',
    title: 'Logs that do not grow for ever',
    goal: 'What a server may drop, and how another one catches up without it.',
  },
  {
    id: 'membership',
    title: 'Changing the members',
    goal: 'How a cluster grows, shrinks and replaces a server while it runs, and which rule was missing for a year.',
  },
  {
    id: 'clients',
    title: 'What clients can rely on',
    goal: 'When a read is up to date, when a retry is safe, and where clocks begin to matter.',
  },
];
