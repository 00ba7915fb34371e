import * as v from 'valibot';
import { checkHistory } from '../../../linearizability/index.ts';
import { clientHistory } from '../../../sim/clients/client-history.ts';
import { clientCommandText } from '../../../sim/state/state-machine.ts';
import { booleanSchema } from '../values/schemas.ts';
import { defineExpectation } from './define.ts';

export const linearizable = defineExpectation({
  id: 'linearizable',
  schema: v.pipe(
    booleanSchema('“linearizable”'),
    v.description('Whether one order of the operations explains all that clients have been told so far.'),
  ),
  check({ world }, wanted) {
    const { operations, recorded } = clientHistory(world);
    const verdict = checkHistory(recorded);
    if (verdict.kind === 'undecided') return 'The check could not decide whether the history is linearizable.';
    if (verdict.kind === 'linearizable') return wanted ? '' : 'The history should not be linearizable, and it is.';
    if (!wanted) return '';
    const { client, command, returnedAt } = operations[verdict.conflict.operations.at(-1)!]!;
    return `The history should be linearizable, and no order explains the answer to C${client}’s “${clientCommandText(command)}” at ${returnedAt / 1000} ms.`;
  },
});
