/** Text that several pages share. */
import { pluralize } from '../../../narration/index.ts';
import { manualCopyHint } from '../../hooks/use-copy.ts';

export const pageText = {
  /** The pages that the navigation links to. */
  names: { run: 'Playground', learn: 'Learn', practice: 'Practice', teach: 'Teach', help: 'Help' },
  backTo: (pageName: string) => `Back to ${pageName}`,
  retry: 'Try again',
  search: 'Search',
  minutes: (n: number) => `${n} min`,
  minutesSpelledOut: (n: number) => pluralize(n, 'minute', 'minutes'),
  misconception: 'Common misconception',
  inFact: 'In fact',
  completedCount: (n: number, total: number) => `${n} of ${total} completed`,
  copyLink: 'Copy link',
  copied: 'Copied',
  copyManually: manualCopyHint,
  teacherNoteTitle: 'For teachers',
} as const;
