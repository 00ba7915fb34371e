/** From what was typed to what is shown for it: a topic of the textbook, and what there is here, group by group. */
import {
  startsWithTerms,
  startsWithWholeTerms,
  isSamePhrase,
  containsAllTerms,
  searchTermsOf,
} from '../../components/page/text-search.ts';
import type { GlossarySection, GlossaryEntry } from '../../../content/glossary/index.ts';
import type { ServerId } from '../../../raft/core/types.ts';
import type { SearchEntry, SearchEntryKind } from './entries.ts';
import { isQuestionAboutLogs } from './exam-question.ts';
import { createSpeller } from './spelling.ts';
import { rankByKeywords, keywordsOf } from './keywords.ts';

export interface SearchHit {
  readonly entry: SearchEntry;
  /** The sentence that has the words, else the one that says what it is. */
  readonly why: string;
  /** The topic that leads there, where the words themselves stand in neither title nor sentence; else ''. */
  readonly topic: string;
}

export interface SearchResultGroup {
  readonly kind: SearchEntryKind;
  /** The most telling first. */
  readonly hits: readonly SearchHit[];
}

export interface SearchResults {
  /** What was looked for, where it was typed in another way; else ''. */
  readonly instead: string;
  /** Nothing has all the words, and these have the most of them. */
  readonly isPartly: boolean;
  /** To be marked. */
  readonly terms: readonly string[];
  readonly topic: GlossaryEntry | null;
  readonly groups: readonly SearchResultGroup[];
  /** Where nothing was found: words that lead somewhere. */
  readonly near: readonly string[];
  /** "Remove S2" is an act and what it is done to; 0 where no server is named. */
  readonly server: ServerId;
}

export type SearchFunction = (typed: string) => SearchResults;

const KINDS: readonly SearchEntryKind[] = ['lesson', 'scenario', 'question', 'rule', 'act'];
const SERVER = /^s([1-9]|[1-4]\d|5[01])$/;
const SET_LOGS = 'act/setLogs';
/** More words than this are a question. */
const MOST_CORRECTED = 4;

export function createSearch(entries: readonly SearchEntry[], concepts: readonly GlossarySection[]): SearchFunction {
  const topics = concepts.flatMap((concept) => concept.entries);
  const byId = new Map(entries.map((entry) => [entry.id, entry]));
  const names = topics.flatMap(namesOf);
  const spelling = createSpeller(names, [...names, ...entries.flatMap(({ title, texts }) => [title, ...texts])]);

  return (typed) => {
    const asTyped = searchTermsOf(typed).map(bare);
    // In a whole question a word that stands nowhere is of no account.
    const terms = asTyped.length > MOST_CORRECTED ? asTyped : asTyped.map(spelling.corrected);
    const instead = terms.join(' ') === asTyped.join(' ') ? '' : terms.join(' ');
    const topic = topicOf(topics, terms);
    // Our texts may call it by its other name.
    const ways = topic ? [terms, searchTermsOf(topic.name)] : [terms];
    const isNamed = topic !== null && namesOf(topic).some((name) => startsWithTerms(name, terms));
    // What has all the words of a question says more than the topic of some of them.
    const leads = new Map<string, number>((topic?.links ?? []).map((id) => [id, isNamed ? 0 : 2]));
    if (isQuestionAboutLogs(typed)) leads.set(SET_LOGS, -1);
    const led = [...leads].flatMap(([id, rank]) => {
      const entry = byId.get(id);
      // "Add a server" is typed by who wants to do it.
      const isAsked = entry?.kind === 'act' && terms.length > 1 && isSamePhrase(entry.title, terms);
      return entry ? [{ entry, rank: isAsked ? -1 : rank }] : [];
    });
    const others = entries.filter((entry) => !led.some((one) => one.entry === entry));
    const server = Number(terms.find((term) => SERVER.test(term))?.slice(1) ?? 0);
    const toDo = terms.filter((term) => !SERVER.test(term));
    const whole = others
      .map((entry) => ({ entry, rank: rankOf(entry, entry.kind === 'act' ? [toDo, ...ways.slice(1)] : ways) }))
      .filter(({ rank }) => rank > 0);
    const isPartly = !isNamed && !whole.some(({ rank }) => rank <= 3);
    const telling = isPartly ? keywordsOf(terms) : [];
    const marked = isPartly ? telling : [...new Set(ways.flat())];
    const ranked = [...led, ...(isPartly ? rankByKeywords(others, telling) : whole)].sort((a, b) => a.rank - b.rank);
    const groups = KINDS.map((kind) => {
      const own = ranked.filter(({ entry }) => entry.kind === kind);
      const hits = own.map(({ entry }): SearchHit => {
        const why = whyOf(entry, isPartly ? [telling] : ways);
        const isSaid = marked.some((term) => containsAllTerms([entry.title, why], [term]));
        return { entry, why, topic: isSaid || !topic ? '' : topic.name };
      });
      return { kind, hits: othersLast(hits), rank: own[0]?.rank ?? Infinity };
    });
    const found = groups.filter(({ hits }) => hits.length > 0).sort((a, b) => a.rank - b.rank);
    const near = found.length === 0 && !topic ? spelling.near(terms.join(' ')) : [];
    return { instead, isPartly: isPartly && found.length > 0, terms: marked, topic, groups: found, near, server };
  };
}

/** A word of a sentence without the marks around it. */
const bare = (term: string): string => term.replaceAll(/^["'“‘`]+|["'”’`.,;:!?]+$/g, '') || term;

const namesOf = ({ name, aliases }: GlossaryEntry): readonly string[] => [name, ...aliases];

/** The one that is called so, else one whose name begins so, else one that some of the words name. */
function topicOf(topics: readonly GlossaryEntry[], terms: readonly string[]): GlossaryEntry | null {
  if (terms.length > LONGEST) return null;
  const called = (is: (name: string) => boolean) => topics.find((topic) => namesOf(topic).some(is));
  return (
    called((name) => isSamePhrase(name, terms)) ??
    called((name) => startsWithWholeTerms(name, terms)) ??
    partsOf(terms).flatMap((part) => called((name) => isSamePhrase(name, part)) ?? [])[0] ??
    (terms.join('').length > 2 ? called((name) => startsWithTerms(name, terms)) : undefined) ??
    null
  );
}

/** Of so many words in a row a question may consist; a longer one is asked for no topic. */
const LONGEST = 8;

/** Words that follow each other, the longest such parts first. */
function partsOf(terms: readonly string[]): readonly (readonly string[])[] {
  return terms.slice(1).flatMap((_, less) => {
    const length = terms.length - less - 1;
    return terms.slice(0, less + 2).map((_word, from) => terms.slice(from, from + length));
  });
}

type Ways = readonly (readonly string[])[];

/** 1: what was typed is its title; 1.5: its title begins so; 2: it is in its title; 3: in its texts; 4, 5: so is the topic's own name. -1: nowhere. */
function rankOf({ title, texts }: SearchEntry, ways: Ways): number {
  const [typed = [], own] = ways;
  if (typed.length === 0) return -1;
  if (containsAllTerms([title], typed)) return isSamePhrase(title, typed) ? 1 : startsWithTerms(title, typed) ? 1.5 : 2;
  if (containsAllTerms([title, ...texts], typed)) return 3;
  if (own === undefined) return -1;
  return containsAllTerms([title], own) ? 4 : containsAllTerms(texts, own) ? 5 : -1;
}

/** The sentence with all the words, else with the most of them. */
function whyOf({ title, texts }: SearchEntry, ways: Ways): string {
  const [first = ''] = texts;
  const withAll = texts.find((text) => ways.some((terms) => containsAllTerms([text], terms)));
  if (withAll !== undefined || ways.some((terms) => containsAllTerms([title], terms))) return withAll ?? first;
  const count = (text: string) => ways.flat().filter((term) => containsAllTerms([text], [term])).length;
  return texts.reduce((best, text) => (count(text) > count(best) ? text : best), first);
}

/** The first of each lesson and each question, and only then their others. */
function othersLast(hits: readonly SearchHit[]): readonly SearchHit[] {
  const isFirst = ({ entry }: SearchHit, i: number) => hits.findIndex((hit) => hit.entry.of === entry.of) === i;
  return [...hits.filter(isFirst), ...hits.filter((hit, i) => !isFirst(hit, i))];
}

/** How many of each group are shown where there is room for so many rows: in turn one of each. */
export function rowsPerGroup(groups: readonly SearchResultGroup[], room: number): readonly number[] {
  const shares = groups.map(() => 0);
  for (let left = room, before = -1; left > 0 && left !== before;) {
    before = left;
    groups.forEach(({ hits }, i) => {
      if (left === 0 || shares[i]! >= hits.length) return;
      shares[i]! += 1;
      left -= 1;
    });
  }
  return shares;
}
