/**
 * The order of results in the app's search. A lower rank is listed first. A query may name a topic of the glossary,
 * possibly by a synonym. Results are then also found through the topic's links and its standard name.
 */
export const RANK = {
  /** The result is an action with the query as its title, or the log puzzles page for a question about logs. */
  directAnswer: -1,
  /** The glossary links to the result from the topic that the query names. */
  linkedFromTopic: 0,
  titleEqualsQuery: 1,
  titleStartsWithQuery: 1.5,
  titleContainsQuery: 2,
  /** Only a part of the query names the topic that links to the result. */
  linkedFromPartOfQuery: 2,
  textContainsQuery: 3,
  titleContainsTopic: 4,
  textContainsTopic: 5,
  /** A keyword match has this rank minus its relative score, which is 1 for the best match and less for the others. */
  worstKeywordMatch: 5,
  noMatch: Infinity,
} as const;
