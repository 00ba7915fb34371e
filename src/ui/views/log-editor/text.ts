/** Every word of this page, its answers among them. */
import type { Electability, EntrySafetyStatus, EntrySafetyRange } from '../../../narration/safety/impossible-logs.ts';
import { pluralize, formatList, plural } from '../../../narration/index.ts';
import type { DraftProblem } from './draft.ts';

export const serverNames = (ids: readonly number[], word: 'and' | 'or' = 'and'): string =>
  formatList(
    ids.map((id) => `S${id}`),
    word,
  );

const entries = ({ first, last, term }: Pick<EntrySafetyRange, 'first' | 'last' | 'term'>): string => {
  if (first === last) return `entry ${first} of term ${term}`;
  return `entries ${first} ${last === first + 1 ? 'and' : 'to'} ${last}`;
};

export const logEditorText = {
  title: 'Set the logs',
  sentence: 'Type the term of each entry. The answers follow as you type.',
  beginWith: 'Begin with',
  examples: { figure7: 'Figure 7', figure8: 'Figure 8 (c)' },
  emptyLogs: 'Empty logs',
  servers: 'Servers',
  server: 'Server',
  terms: 'Terms of its entries',
  currentTerm: 'Current term',
  state: 'State',
  up: 'Up',
  down: 'Down',
  logOf: (id: number) => `Log of S${id}: the terms of its entries`,
  termOf: (id: number) => `Current term of S${id}`,
  stateOf: (id: number) => `State of S${id}`,
  lower: (id: number) => `Lower the current term of S${id}`,
  raise: (id: number) => `Raise the current term of S${id}`,
  how: '“1 2 2” is three entries: one with term 1, then two with term 2. You can also paste a table, with or without row labels and an index row.',
  firstIndex: 'First index',
  firstIndexRange: (max: number) => `The first index must be a whole number from 1 to ${max}.`,

  notPasted: (problem: string) => `Nothing was pasted. ${problem}`,
  tooManyRows: (last: number, max: number) => `The last row would be S${last}, but the limit is ${max} servers.`,
  maybeIndexRow: (id: number) =>
    `The first row is read as the log of S${id}, but it could be a header that lists the indexes.`,
  useAsIndexRow: 'Use as header',
  readAsOneLog: (id: number) => `The text is read as the log of S${id}, but it could be one log for each server.`,
  splitIntoLogs: (count: number) => `Split into ${count} logs`,

  comeAbout: 'Can these logs come about?',
  start: 'Start from here',
  /** In term 0 nobody has voted. */
  startNote: (voted: boolean) =>
    `The run opens paused. All servers follow${voted ? ', and have voted in their terms' : ''}. Undo leads back.`,
  changeFirst: (ids: readonly number[]) =>
    `Fix the ${plural(ids.length, 'problem', 'problems')} shown at ${serverNames(ids)} first.`,

  empty: (ids: readonly number[], firstIndex: number) => {
    const logs =
      firstIndex > 1 ? `no entries after index ${firstIndex - 1}` : plural(ids.length, 'an empty log', 'empty logs');
    return `${serverNames(ids)} ${plural(ids.length, 'takes', 'take')} part with ${logs}.`;
  },
  onlyTyped: (servers: number) => `There are only ${servers}`,
  noAnswer: 'No answer yet',
  unread: (ids: readonly number[]) => `The ${plural(ids.length, 'log', 'logs')} of ${serverNames(ids)} cannot be read.`,
  impossible: 'No run of Raft leads to these logs and current terms.',
  rules: {
    falls: ['Terms (§5.1)', 'A leader adds entries of its own term, which is later than all terms before it.'],
    ahead: ['Terms (§5.1)', 'A server that takes an entry has reached the term of it.'],
    mismatch: [
      'Log Matching (§5.3)',
      'Two logs that share an entry, with the same index and term, are equal up to it.',
    ],
    twoLeaders: ['Election Safety (§5.2)', 'A term has one leader at most, and its entries follow each other.'],
    unwon: [
      'Election restriction (§5.4.1)',
      'A leader has the votes of a majority. Nobody votes for a log that is less up-to-date than its own.',
    ],
  } satisfies Record<Exclude<DraftProblem['kind'], 'text'>, readonly [string, string]>,

  winners: ({ winners }: Electability) => {
    if (winners.length === 0) return 'Nobody can win an election now';
    return `${winners.length === 1 ? 'Only ' : ''}${serverNames(winners)} can win an election now`;
  },
  /** In sight while one types. */
  inShort: (electable: Electability | undefined) => {
    if (electable === undefined) return logEditorText.noAnswer;
    const { winners } = electable;
    if (winners.length === 0) return 'Nobody can win';
    return `${winners.length === 1 ? 'Only ' : ''}${serverNames(winners, 'or')} can win`;
  },
  why: 'Why?',
  when: ({ winners, candidates, needed, term }: Electability) =>
    winners.length === 0
      ? `${pluralize(candidates.length, 'server is', 'servers are')} up, and ${needed} votes are needed.`
      : `In term ${term}, where every server has a new vote.`,
  /** For the ear, which has no table. */
  votes: ({ winners, candidates }: Electability) =>
    candidates
      .filter(({ id }) => winners.includes(id))
      .map(({ id, voters }) => `S${id} with the votes of ${serverNames(voters)}.`)
      .join(' '),
  asks: (id: number) => `S${id} asks`,
  votesFor: 'Votes',
  yes: 'yes',
  no: 'no',
  isDown: 'down',
  wins: (votes: number) => `${votes} votes: wins`,
  fails: (votes: number, needed: number) => `${votes} of ${needed} needed`,

  rule: 'RV-3',
  openRule: 'What rule RV-3 says',
  restriction: 'Nobody votes for a log older than its own.',

  answers: 'Answers',
  fates: 'What becomes of the entries',
  fate: { safe: 'Safe', open: 'May be lost', removed: 'Will be removed' } satisfies Record<EntrySafetyStatus, string>,
  drawn:
    'An entry is safe if no future leader can overwrite it. A colored base marks an entry that is on a majority, and a dashed border one that is not.',
  noEntries: 'There are no entries yet.',
  about: (stretch: EntrySafetyRange) => {
    const { fate, first, last, holders, majority, rivals } = stretch;
    if (fate === 'safe') return `${entries(stretch)}. Every later leader has ${first === last ? 'it' : 'them'}.`;
    const where = `${entries(stretch)}, on ${serverNames(holders)}.`;
    if (fate === 'removed') return `${where} Another entry ${stretch.parts} is safe.`;
    if (!majority) return where;
    const them = first === last ? 'it' : 'them';
    const who = rivals.length === 1 ? `lacks ${them} and ends` : `lack ${them} and end`;
    return `${where} That is a majority, but ${serverNames(rivals)} ${who} in a later term.`;
  },
} as const;

/** All that is safe lies in one log: one line says it. */
export function analysisLines(stretches: readonly EntrySafetyRange[]): readonly EntrySafetyRange[] {
  const of = (fate: EntrySafetyStatus) => stretches.filter((stretch) => stretch.fate === fate);
  const [safe, last] = [of('safe')[0], of('safe').at(-1)];
  return [...(safe && last ? [{ ...last, first: safe.first }] : []), ...of('open'), ...of('removed')];
}
