/** The order of search results. A lower rank is listed first. */
export const RANK = {
  /** The query is an action's exact title, or a question about logs that the log puzzles can answer. */
  directAnswer: -1,
  /** The glossary links to the entry from the topic that the query names. */
  linkedFromTopic: 0,
  titleEqualsQuery: 1,
  titleStartsWithQuery: 1.5,
  titleContainsQuery: 2,
  /** Only a part of the query names the topic that links to the entry. */
  linkedFromPartOfQuery: 2,
  textContainsQuery: 3,
  titleContainsTopic: 4,
  textContainsTopic: 5,
  /** The best keyword match ranks one lower than this, and worse matches approach it. */
  worstKeywordMatch: 5,
  noMatch: Infinity,
} as const;
