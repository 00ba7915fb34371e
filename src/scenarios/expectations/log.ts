import { logSchema } from '../format/log-terms.ts';
import { defineExpectation } from './define.ts';
import { byServer, differs, logOf, ofEach, quoted, termsIn } from './parts.ts';

export const log = defineExpectation({
  id: 'log',
  schema: byServer(
    'log',
    'The terms of each log from index 1 on; where a snapshot stands for its beginning, of what follows that.',
    logSchema('A log'),
  ),
  check: (history, wanted) =>
    ofEach(history, wanted, (node, expected, name) => {
      const held = logOf(node);
      const { index } = held.base;
      const what = index === 0 ? `The log of ${name}` : `The log of ${name} after entry ${index}`;
      return differs(what, quoted(expected), quoted(termsIn(held)));
    }),
});
