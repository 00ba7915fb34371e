/** Finds the sentences of lessons and scenarios that generalize, so that tests can demand a model check for each. */

/** Words that suggest a statement about all runs, and not just about the run shown. */
const GENERALIZING_WORDS = /\b(always|never|at most|only|cannot|can[’']t)\b/i;

/** Every sentence in a piece of data, at any depth, except in `claims` fields, which hold only the ids of model checks. */
export function sentencesIn(data: unknown): readonly string[] {
  if (typeof data === 'string') return data.split(/(?<=[.!?:;])\s+/);
  if (typeof data !== 'object' || data === null) return [];
  return Object.entries(data).flatMap(([field, value]) => (field === 'claims' ? [] : sentencesIn(value)));
}

/** The sentences in a piece of data that make a statement about all runs. */
export const generalSentences = (data: unknown): readonly string[] =>
  sentencesIn(data).filter((sentence) => GENERALIZING_WORDS.test(sentence));
