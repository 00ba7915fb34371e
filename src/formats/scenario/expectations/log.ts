/** Checks a scenario file's `log` expectation, which lists the terms of the entries in each server's log. */
import { logSchema } from '../values/log-terms.ts';
import { defineExpectation } from './define.ts';
import {
  perServerSchema,
  describeMismatch,
  serverLog,
  checkEachServer,
  quoteLogTerms,
  logTermsText,
} from './helpers.ts';

export const log = defineExpectation({
  id: 'log',
  schema: perServerSchema(
    'log',
    'The terms of the entries in each server’s log, starting at index 1 or just after the server’s snapshot.',
    logSchema('A log'),
  ),
  check: (history, expectedByServer) =>
    checkEachServer(history, expectedByServer, (node, expected, name) => {
      const actualLog = serverLog(node);
      const snapshotIndex = actualLog.base.index;
      const subject = snapshotIndex === 0 ? `${name}’s log` : `${name}’s log after index ${snapshotIndex}`;
      return describeMismatch(subject, quoteLogTerms(expected), quoteLogTerms(logTermsText(actualLog)));
    }),
});
