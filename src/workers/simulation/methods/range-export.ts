/** The methods that supply the data for exporting a time range of the open run. */
import { forkHistory } from '../../../history/record/fork.ts';
import type { RpcMethods } from '../../rpc/server.ts';
import type { RangeExportApi } from '../protocol.ts';
import { eventSequence } from '../queries/event-sequence.ts';
import { buildScene } from '../scene/builder.ts';
import { currentHistory } from '../session/session.ts';
import { type MethodContext, requireSession } from './context.ts';

export function createRangeExportMethods(context: MethodContext): RpcMethods<RangeExportApi> {
  const history = () => currentHistory(requireSession(context));
  return {
    getEventSequence: ({ range }) => ({ sequence: eventSequence(history(), range) }),
    getSceneAt: ({ query, moment }) => buildScene(forkHistory(history(), moment), query),
  };
}
