/** What an exam asks of logs: who can win with them, and which entries are safe. One page answers that for any logs. */
import { containsAllTerms } from '../../components/page/text-search.ts';

/** "1 1 2" or "1, 1, 2": the terms of a log. */
const LOG = /\b\d{1,2}(?:[\s,|]+\d{1,2}){2}/;

/** Whoever types fewer words looks for a topic. */
const FEWEST = 5;
/** All words of one of these. */
const ASKED = [
  ...['who win', 'who elected', 'who become leader', 'which become leader'],
  ...['log win', 'log elected', 'log leader', 'log committed', 'log safe', 'log lost', 'log overwritten'],
];

export const isQuestionAboutLogs = (typed: string): boolean =>
  LOG.test(typed) ||
  (typed.split(/\s+/).length >= FEWEST && ASKED.some((words) => containsAllTerms([typed], words.split(' '))));
