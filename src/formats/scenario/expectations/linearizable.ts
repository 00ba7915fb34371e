/**
 * Checks a scenario file's expectation about whether the clients' history is linearizable. `check` returns '' if the
 * expectation holds, and otherwise a failure message.
 */
import * as v from 'valibot';
import { checkHistory } from '../../../linearizability/index.ts';
import { clientHistory } from '../../../sim/clients/client-history.ts';
import { clientCommandText } from '../../../sim/state/command-text.ts';
import { booleanSchema } from '../values/schemas.ts';
import { defineExpectation } from './define.ts';
import { MS } from '../../../sim/util/time.ts';

export const linearizable = defineExpectation({
  id: 'linearizable',
  schema: v.pipe(
    booleanSchema('“linearizable”'),
    v.description('Whether the history of client operations so far is linearizable.'),
  ),
  check({ world }, expectsLinearizable) {
    const { operations, checkerOperations } = clientHistory(world);
    const verdict = checkHistory(checkerOperations);
    if (verdict.kind === 'undecided')
      return 'The checker reached its step limit before it could decide whether the client history is linearizable.';
    if (verdict.kind === 'linearizable')
      return expectsLinearizable ? '' : 'Client history: expected not linearizable, got linearizable.';
    if (!expectsLinearizable) return '';
    // The conflict lists the indexes of the operations that no order explains. Report the last of them.
    const { client, command, returnedAt } = operations[verdict.conflict.operations.at(-1)!]!;
    return `Client history: expected linearizable, got not linearizable. No ordering of the operations explains the response to C${client}’s “${clientCommandText(command)}” at ${returnedAt / MS} ms.`;
  },
});
