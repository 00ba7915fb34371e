/** The search itself: turns a query into a glossary topic and ranked results, grouped by kind. */
import {
  startsWithTerms,
  startsWithWholeTerms,
  isSamePhrase,
  containsAllTerms,
  searchTermsOf,
} from '../../components/text/text-search.ts';
import type { GlossarySection, GlossaryEntry } from '../../../content/glossary/index.ts';
import type { ServerId } from '../../../raft/core/types.ts';
import type { SearchEntry, SearchEntryKind } from './entries.ts';
import { isQuestionAboutLogs } from './exam-question.ts';
import { createSpeller } from './spelling.ts';
import { rankByKeywords, keywordsOf } from './keywords.ts';
import { RANK } from './ranks.ts';

export interface SearchHit {
  readonly entry: SearchEntry;
  /** The sentence that matches the query, or otherwise the entry's description. */
  readonly excerpt: string;
  /** The name of the query's glossary topic, if neither the title nor the excerpt has a query term. Otherwise ''. */
  readonly glossaryTopicName: string;
}

export interface SearchResultGroup {
  readonly kind: SearchEntryKind;
  /** Sorted by relevance, best first. */
  readonly hits: readonly SearchHit[];
}

export interface SearchResults {
  /** The query after spelling correction, or '' if nothing was corrected. */
  readonly correctedQuery: string;
  /** Whether no entry contains all the terms, so that the results are only the closest matches. */
  readonly isPartialMatch: boolean;
  /** The terms to highlight. */
  readonly wordsToHighlight: readonly string[];
  readonly glossaryTopic: GlossaryEntry | null;
  readonly groups: readonly SearchResultGroup[];
  /** Similar terms to suggest when there are no results. */
  readonly suggestions: readonly string[];
  /** The server that the query names, as in "Remove S2", or null. An action applies to this server. */
  readonly server: ServerId | null;
}

export type SearchFunction = (typed: string) => SearchResults;

const KINDS: readonly SearchEntryKind[] = ['page', 'lesson', 'scenario', 'question', 'rule', 'action'];
/** Matches the lowercase server names s1 to s51. */
const SERVER_PATTERN = /^s([1-9]|[1-4]\d|5[01])$/;
const LOG_PUZZLES_PAGE_ID = 'page/logEditor';
/** Longer queries are treated as questions, and their spelling is not corrected. */
const MAX_CORRECTED_TERMS = 4;

export function createSearch(entries: readonly SearchEntry[], sections: readonly GlossarySection[]): SearchFunction {
  const topics = sections.flatMap((section) => section.entries);
  const byId = new Map(entries.map((entry) => [entry.id, entry]));
  const names = topics.flatMap(namesOf);
  const spelling = createSpeller(names, [...names, ...entries.flatMap(({ title, texts }) => [title, ...texts])]);

  return (query) => {
    const typedTerms = searchTermsOf(query).map(trimPunctuation);
    // In a whole question, an unknown word is ignored instead of corrected.
    const terms = typedTerms.length > MAX_CORRECTED_TERMS ? typedTerms : typedTerms.map(spelling.correct);
    const correctedQuery = terms.join(' ') === typedTerms.join(' ') ? '' : terms.join(' ');
    const topic = topicOf(topics, terms);
    // Also search for the topic's standard name, because the query may be a synonym.
    const phrasings = topic ? [terms, searchTermsOf(topic.name)] : [terms];
    const queryNamesTopic = topic !== null && namesOf(topic).some((name) => startsWithTerms(name, terms));
    const linkRank = queryNamesTopic ? RANK.linkedFromTopic : RANK.linkedFromPartOfQuery;
    const linkRanks = new Map<string, number>((topic?.links ?? []).map((id) => [id, linkRank]));
    if (isQuestionAboutLogs(query)) linkRanks.set(LOG_PUZZLES_PAGE_ID, RANK.directAnswer);
    const linkedEntries = [...linkRanks].flatMap(([id, rank]) => {
      const entry = byId.get(id);
      // A query that is exactly an action's title, such as "Add a server", puts that action first.
      const isExactAction = entry?.kind === 'action' && terms.length > 1 && isSamePhrase(entry.title, terms);
      return entry ? [{ entry, rank: isExactAction ? RANK.directAnswer : rank }] : [];
    });
    const unlinkedEntries = entries.filter((entry) => !linkedEntries.some((link) => link.entry === entry));
    const serverName = terms.find((term) => SERVER_PATTERN.test(term));
    const server = serverName === undefined ? null : Number(serverName.slice(1));
    const actionTerms = terms.filter((term) => !SERVER_PATTERN.test(term));
    const fullMatches = unlinkedEntries
      .map((entry) => ({
        entry,
        rank: rankOf(entry, entry.kind === 'action' ? [actionTerms, ...phrasings.slice(1)] : phrasings),
      }))
      .filter(({ rank }) => rank !== RANK.noMatch);
    // Fall back to keywords if no entry contains all the typed terms.
    const usesKeywords = !queryNamesTopic && !fullMatches.some(({ rank }) => rank <= RANK.textContainsQuery);
    const keywords = usesKeywords ? keywordsOf(terms) : [];
    const highlightedTerms = usesKeywords ? keywords : [...new Set(phrasings.flat())];
    const rankedEntries = [
      ...linkedEntries,
      ...(usesKeywords ? rankByKeywords(unlinkedEntries, keywords) : fullMatches),
    ].sort((a, b) => a.rank - b.rank);
    const groups = KINDS.map((kind) => {
      const entriesOfKind = rankedEntries.filter(({ entry }) => entry.kind === kind);
      const hits = entriesOfKind.map(({ entry }): SearchHit => {
        const excerpt = excerptOf(entry, usesKeywords ? [keywords] : phrasings);
        const showsTerm = highlightedTerms.some((term) => containsAllTerms([entry.title, excerpt], [term]));
        return { entry, excerpt, glossaryTopicName: showsTerm || !topic ? '' : topic.name };
      });
      return { kind, hits: moveRepeatsToEnd(hits), rank: entriesOfKind[0]?.rank ?? Infinity };
    });
    const nonEmptyGroups = groups.filter(({ hits }) => hits.length > 0).sort((a, b) => a.rank - b.rank);
    const suggestions = nonEmptyGroups.length === 0 && !topic ? spelling.suggest(terms.join(' ')) : [];
    return {
      correctedQuery,
      isPartialMatch: usesKeywords && nonEmptyGroups.length > 0,
      wordsToHighlight: highlightedTerms,
      glossaryTopic: topic,
      groups: nonEmptyGroups,
      suggestions,
      server,
    };
  };
}

const trimPunctuation = (term: string): string => term.replaceAll(/^["'“‘`]+|["'”’`.,;:!?]+$/g, '') || term;

const namesOf = ({ name, aliases }: GlossaryEntry): readonly string[] => [name, ...aliases];

/**
 * Finds the glossary topic for a query. It prefers an exact name, then a name that starts with the query, then a name
 * within the query.
 */
function topicOf(topics: readonly GlossaryEntry[], terms: readonly string[]): GlossaryEntry | null {
  if (terms.length > MAX_TERMS_TO_MATCH_TOPIC) return null;
  const findTopic = (matches: (name: string) => boolean) => topics.find((topic) => namesOf(topic).some(matches));
  return (
    findTopic((name) => isSamePhrase(name, terms)) ??
    findTopic((name) => startsWithWholeTerms(name, terms)) ??
    subphrasesOf(terms).flatMap((part) => findTopic((name) => isSamePhrase(name, part)) ?? [])[0] ??
    (terms.join('').length >= MIN_PREFIX_LENGTH ? findTopic((name) => startsWithTerms(name, terms)) : undefined) ??
    null
  );
}

const MAX_TERMS_TO_MATCH_TOPIC = 8;
/** A shorter query must be a whole word of the topic's name. */
const MIN_PREFIX_LENGTH = 3;

/** Returns every run of consecutive terms that is shorter than the whole query, longest first. */
function subphrasesOf(terms: readonly string[]): readonly (readonly string[])[] {
  return terms.slice(1).flatMap((_, droppedCount) => {
    const length = terms.length - droppedCount - 1;
    return terms.slice(0, droppedCount + 2).map((_word, from) => terms.slice(from, from + length));
  });
}

/** The terms as typed, followed by those of the glossary topic's standard name if the query has a topic. */
type Phrasings = readonly (readonly string[])[];

function rankOf({ title, texts }: SearchEntry, phrasings: Phrasings): number {
  const [typed = [], topicName] = phrasings;
  if (typed.length === 0) return RANK.noMatch;
  if (containsAllTerms([title], typed)) {
    if (isSamePhrase(title, typed)) return RANK.titleEqualsQuery;
    return startsWithTerms(title, typed) ? RANK.titleStartsWithQuery : RANK.titleContainsQuery;
  }
  if (containsAllTerms([title, ...texts], typed)) return RANK.textContainsQuery;
  if (topicName === undefined) return RANK.noMatch;
  if (containsAllTerms([title], topicName)) return RANK.titleContainsTopic;
  return containsAllTerms(texts, topicName) ? RANK.textContainsTopic : RANK.noMatch;
}

/** Returns the sentence to show for a result: one with all the terms if possible, or else the one with the most. */
function excerptOf({ title, texts }: SearchEntry, phrasings: Phrasings): string {
  const [description = ''] = texts;
  const fullMatch = texts.find((text) => phrasings.some((terms) => containsAllTerms([text], terms)));
  if (fullMatch !== undefined || phrasings.some((terms) => containsAllTerms([title], terms)))
    return fullMatch ?? description;
  const countMatchingTerms = (text: string) =>
    phrasings.flat().filter((term) => containsAllTerms([text], [term])).length;
  return texts.reduce((best, text) => (countMatchingTerms(text) > countMatchingTerms(best) ? text : best), description);
}

/** Lists the first hit of each lesson or question before any further hits of the same one. */
function moveRepeatsToEnd(hits: readonly SearchHit[]): readonly SearchHit[] {
  const isFirst = ({ entry }: SearchHit, i: number) =>
    hits.findIndex((hit) => hit.entry.parentId === entry.parentId) === i;
  return [...hits.filter(isFirst), ...hits.filter((hit, i) => !isFirst(hit, i))];
}

/** Distributes `maxRows` rows among the groups, one row per group in turn. Returns each group's row count. */
export function rowsPerGroup(groups: readonly SearchResultGroup[], maxRows: number): readonly number[] {
  const rowCounts = groups.map(() => 0);
  for (let rowsLeft = maxRows, previousRowsLeft = -1; rowsLeft > 0 && rowsLeft !== previousRowsLeft;) {
    previousRowsLeft = rowsLeft;
    groups.forEach(({ hits }, i) => {
      if (rowsLeft === 0 || rowCounts[i]! >= hits.length) return;
      rowCounts[i]! += 1;
      rowsLeft -= 1;
    });
  }
  return rowCounts;
}
