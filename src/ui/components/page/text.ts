/** Text shared by the pages that open over the run. */
import { pluralize } from '../../../narration/index.ts';
import { manualCopyHint } from '../../hooks/use-copy.ts';

export const pageText = {
  back: 'Back to the run',
  backShort: 'Back',
  retry: 'Try again',
  search: 'Search',
  searchAll: 'Search everything',
  searchTooltip: (mac: boolean) => `Search everything: ${mac ? '⌘' : 'Ctrl'} + K`,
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
