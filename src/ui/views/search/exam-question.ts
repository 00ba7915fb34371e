/** Recognizes search queries that the log editor can answer, such as which server can win with some given logs. */
import { containsAllTerms } from '../../components/text/text-search.ts';

/** Matches the terms of a log, such as "1 1 2" or "1, 1, 2". */
const LOG_PATTERN = /\b\d{1,2}(?:[\s,|]+\d{1,2}){2}/;

const MIN_WORDS_IN_QUESTION = 5;
/** A query matches if it contains all the words of one of these phrases. */
const QUESTION_PHRASES = [
  ...['who win', 'who elected', 'who become leader', 'which become leader'],
  ...['log win', 'log elected', 'log leader', 'log committed', 'log safe', 'log lost', 'log overwritten'],
];

export const isQuestionAboutLogs = (query: string): boolean =>
  LOG_PATTERN.test(query) ||
  (query.split(/\s+/).length >= MIN_WORDS_IN_QUESTION &&
    QUESTION_PHRASES.some((words) => containsAllTerms([query], words.split(' '))));
