import { logSchema } from '../values/log-terms.ts';
import { defineExpectation } from './define.ts';
import { perServerSchema, describeMismatch, serverLog, checkEachServer, quoted, logTermsText } from './helpers.ts';

export const log = defineExpectation({
  id: 'log',
  schema: perServerSchema(
    'log',
    'The terms of each log from index 1 on; where a snapshot stands for its beginning, of what follows that.',
    logSchema('A log'),
  ),
  check: (history, wanted) =>
    checkEachServer(history, wanted, (node, expected, name) => {
      const held = serverLog(node);
      const { index } = held.base;
      const what = index === 0 ? `The log of ${name}` : `The log of ${name} after entry ${index}`;
      return describeMismatch(what, quoted(expected), quoted(logTermsText(held)));
    }),
});
