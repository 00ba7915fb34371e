/** Every word of the search. */
import { pluralize } from '../../../narration/index.ts';

export const searchText = {
  title: 'Search',
  close: 'Close',
  field: 'A word of the textbook, a rule, an act',
  loading: 'Opening the texts…',
  failed: 'The texts did not load. Look at the connection, then try again.',
  results: 'Results',
  topics: 'The textbook, by concept',
  kinds: { lesson: 'Lessons', scenario: 'Scenarios', question: 'Questions', rule: 'Rules', act: 'Actions' },
  /** Where an act says more than its help, by its id. */
  acts: {
    setLogs: 'Type the logs of an exam question, and read who can win the next election.',
  } as Readonly<Record<string, string>>,
  minutes: (n: number) => `${n} min`,
  step: (n: number, of: number) => `Step ${n} of ${of}`,
  all: (n: number) => `All ${n}`,
  everything: 'Show everything',
  found: (n: number) => pluralize(n, 'result', 'results'),
  instead: (typed: string, instead: string) => `Nothing has “${typed}”. This is for “${instead}”.`,
  partly: 'Nothing has all these words. These have the most of them.',
  nothing: (typed: string) => `Nothing about “${typed}”.`,
  near: 'Try',
  /** Where no word is near. */
  examples: ['Quorum', 'Partition', 'Heartbeat'],
  /** "§5.4.1, diss. §3.6.1" in full; the dissertation has chapters. */
  readIn: (section: string) => {
    const [paper = '', dissertation] = section.split(/(?:^|, )diss\. /);
    const part = dissertation?.replace(/^§(\d+)$/, 'chapter $1');
    const places = [paper && `${paper} of the Raft paper`, part && `${part} of Ongaro’s dissertation`];
    return `Read ${places.filter(Boolean).join(', or ')}.`;
  },
} as const;
