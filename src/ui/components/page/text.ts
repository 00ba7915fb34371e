/** Text shared by the pages that open over the run. */
import { pluralize } from '../../../narration/index.ts';
import { manualCopyHint } from '../../hooks/use-copy.ts';

export const pageText = {
  back: 'Back to the run',
  backShort: 'Back',
  retry: 'Try again',
  search: 'Search',
  searchAll: 'Search everything',
  searchTip: (mac: boolean) => `Search everything: ${mac ? '⌘' : 'Ctrl'} + K`,
  minutes: (n: number) => `${n} min`,
  minutesName: (n: number) => pluralize(n, 'minute', 'minutes'),
  misconception: 'Common misconception',
  inFact: 'In fact',
  done: (n: number, total: number) => `${n} of ${total} completed`,
  copyLink: 'Copy link',
  copied: 'Copied',
  copyManually: manualCopyHint,
  teacher: 'For teachers',
} as const;
