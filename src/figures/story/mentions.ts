/** Finds what a story's title, captions and checks name. A figure keeps the rest of Raft's routine work quiet. */
import type { ScenarioExpectation } from '../../formats/scenario/types.ts';
import type { Index } from '../../raft/core/ids.ts';
import { type Entry, entryAt, lastIndex, type Log } from '../../raft/core/log.ts';
import { type EventId, EventMark, NO_EVENT } from '../../sim/state/types.ts';
import { isHousekeeping } from '../recap/section.ts';
import { entryName } from './cells.ts';
import type { Replay } from './replay.ts';

export interface Caption {
  /** The number of events before it. */
  readonly end: number;
  readonly text: string;
  /** Generated text tells everything, so it doesn't say what the story is about. */
  readonly isGenerated?: boolean | undefined;
}

/** With a `section`, only that section's caption counts. */
export interface Mentions {
  /** Whether any text of the story is about the topic. A check's text is its name, such as "commitIndex". */
  has(topic: keyof typeof TOPIC_WORDS, section?: number): boolean;
  /** A read names the entry whose value it returns. */
  hasEntry(entry: Entry, section?: number): boolean;
  /** Whether the entry is a no-op or a session that the story doesn't name, and that takes no other entry's place. */
  isQuiet(entry: Entry): boolean;
  /** Whether the entry is from the start, and its command means nothing to the story. */
  isMadeUp(entry: Entry): boolean;
  /** Whether the section has a generated caption, which tells each of its steps. */
  tellsEveryStep(section: number): boolean;
  /** The no-ops and sessions that are not quiet. Two figures that share rows must agree on them. */
  readonly keptEntries: readonly Entry[];
}

export interface MentionSource extends Partial<Pick<Mentions, 'keptEntries'>> {
  readonly title: string;
  readonly checks?: readonly ScenarioExpectation[];
}

interface CreatedEntry {
  readonly entry: Entry;
  readonly name: string;
  readonly event: EventId;
}

/** The words with which an author asks for more of something. */
const TOPIC_WORDS = {
  logs: /\b(entry|entries|logs?|commit ?index)\b|\b(has|have|lacks?|without) \w+=/i,
  commitment: /commit|\bappl(y|ie)/i,
  commitIndex: /\bcommit ?index/i,
  progress: /(match|next) ?index/i,
  replies: /\b(repl(y|ies)|acknowledg\w+|matchIndex)\b/i,
  repair: /reject|nextIndex|backtrack|mismatch/i,
  preVote: /pre-?(vot|candidate)/i,
  votedFor: /votedFor/,
  // "ReadIndex" is only the name of a read mode.
  readIndex: /\breadIndex|read index/,
  lease: /\blease/i,
};

const NO_OP = /\bno[- ]?ops?\b|\b(empty|blank) entry|\bentry (of|from|in) (its|the) (own |current |new )?term/i;
const SESSION = /\bsession entry|\b(opens|registers|creates)\b[^.]*\bsession/i;
const INDEXES = /\b(?:entry|entries|index|indexes) (\d+)(?:(?: and | to |–)(\d+))?/gi;
const ENTRY_CHECKS: readonly ScenarioExpectation['name'][] = ['hasEntry', 'isCommitted', 'executed', 'executedTwice'];

const keyOf = ({ index, term }: Entry): string => `${index} ${term}`;

export function findMentions(
  replay: Replay,
  { title, checks = [], keptEntries = [] }: MentionSource,
  allCaptions: readonly Caption[],
  conflictIndex: Index | undefined,
): Mentions {
  const captions = allCaptions.map(({ end, text, isGenerated }) => ({ end, text: isGenerated ? '' : text }));
  const created = createdEntriesOf(replay);
  const all = [...created.values()];
  const wholeText = [title, ...checks.map(checkText)].join('\n');
  const allText = [wholeText, ...captions.map(({ text }) => text)].join('\n');
  const allWords = wordsIn(allText);
  const reads = entriesRead(replay, all);
  const readKeys = new Set(reads.map(({ entry }) => keyOf(entry)));
  const keysBySection = captions.map(({ end, text }, i) => {
    const existing = all.filter(({ event }) => event < end);
    const ownReads = reads.filter(({ event }) => event >= (captions[i - 1]?.end ?? 0) && event < end);
    return new Set([...entriesNamedIn(text, existing), ...ownReads].map(({ entry }) => keyOf(entry)));
  });
  const keys = new Set([
    ...entriesNamedIn(wholeText, all).map(({ entry }) => keyOf(entry)),
    ...keysBySection.flatMap((own) => [...own]),
    ...readKeys,
  ]);
  const takenIndexes = new Set(
    all.flatMap(({ entry, event }) => (isHousekeeping(entry) || event === NO_EVENT ? [] : entry.index)),
  );
  const keptKeys = new Set([...keys, ...keptEntries.map(keyOf)]);
  const isQuiet = (entry: Entry): boolean =>
    isHousekeeping(entry) &&
    !keptKeys.has(keyOf(entry)) &&
    !takenIndexes.has(entry.index) &&
    entry.index !== conflictIndex;
  return {
    has: (topic, section) => TOPIC_WORDS[topic].test(section === undefined ? allText : (captions[section]?.text ?? '')),
    hasEntry: (entry, section) => (section === undefined ? keys : keysBySection[section])?.has(keyOf(entry)) === true,
    tellsEveryStep: (section) => allCaptions[section]?.isGenerated === true,
    isQuiet,
    keptEntries: all.flatMap(({ entry }) => (isHousekeeping(entry) && !isQuiet(entry) ? entry : [])),
    isMadeUp(entry) {
      const { event = Infinity, name = '' } = created.get(keyOf(entry)) ?? {};
      return event < replay.startEnd && !isHousekeeping(entry) && !allWords.has(name) && !readKeys.has(keyOf(entry));
    },
  };
}

const checkText = ({ name, value }: ScenarioExpectation): string =>
  ENTRY_CHECKS.includes(name) ? JSON.stringify(value).replaceAll(/"(\d+)":(?!\{)/g, ' entry $1 ') : name;

/** A command, such as "x=1" or "n+1", is one word in any language. */
const wordsIn = (text: string): ReadonlySet<string> => new Set(text.replaceAll(' = ', '=').split(/[^\w=+]+/));

/** "No-op" and "session entry" mean the newest one. */
function entriesNamedIn(text: string, entries: readonly CreatedEntry[]): readonly CreatedEntry[] {
  const words = wordsIn(text);
  const indexes = [...text.matchAll(INDEXES)].flatMap((match) => match.slice(1).map(Number));
  const newest = (wanted: string): readonly CreatedEntry[] => entries.filter(({ name }) => name === wanted).slice(-1);
  const commands = entries.filter(
    ({ entry, name }) => !isHousekeeping(entry) && (indexes.includes(entry.index) || words.has(name)),
  );
  const otherIndexes = indexes.filter((index) => commands.every(({ entry }) => entry.index !== index));
  return [
    ...commands,
    ...entries.filter(({ entry }) => otherIndexes.includes(entry.index)),
    ...(NO_OP.test(text) ? newest('no-op') : []),
    ...(SESSION.test(text) ? newest('session') : []),
  ];
}

/** The write whose value each of the author's reads returns, with the event that serves the read. */
function entriesRead({ events, requests }: Replay, entries: readonly CreatedEntry[]): readonly CreatedEntry[] {
  return events.flatMap(({ event: { id, servedRequests, after } }) =>
    servedRequests.flatMap(({ request: { request, command }, response: { answer } }) => {
      if (command['op'] !== 'get' || !('index' in answer)) return [];
      if (!events[requests.get(request)!.invokeEventId]!.event.command) return [];
      const write = entries.findLast(
        ({ entry: { index, term, payload } }) =>
          payload.kind === 'command' &&
          payload.command['key'] === command['key'] &&
          payload.command['op'] !== 'get' &&
          index <= answer.index &&
          entryAt(after!.persistent.log, index)?.term === term,
      );
      return write ? { ...write, event: id } : [];
    }),
  );
}

/** Every entry of the run by its key, the oldest first. */
function createdEntriesOf(replay: Replay): ReadonlyMap<string, CreatedEntry> {
  const created = new Map<string, CreatedEntry>();
  function addNewEntries(log: Log, event: EventId): void {
    let known = lastIndex(log);
    while (known > log.base.index && !created.has(keyOf(entryAt(log, known)!))) known--;
    for (let index = known + 1; index <= lastIndex(log); index++) {
      const entry = entryAt(log, index)!;
      created.set(keyOf(entry), { entry, event, name: entryName(replay, log, entry) });
    }
  }
  for (const { server } of replay.start.nodes) addNewEntries(server.persistent.log, NO_EVENT);
  for (const { event } of replay.events)
    if (event.marks & EventMark.append)
      addNewEntries((event.beforeCompaction ?? event.after!).persistent.log, event.id);
  return created;
}
