/** The methods that supply the data for pictures. */
import type { RpcMethods } from '../../rpc/server.ts';
import type { SceneApi } from '../protocol.ts';
import { buildScene } from '../scene/builder.ts';
import { currentHistory } from '../session/session.ts';
import { openHistoryAt } from '../session/stop-conditions.ts';
import { MAX_REPLAY_MS, type MethodContext, requireSession } from './context.ts';

export function createSceneMethods(context: MethodContext): RpcMethods<SceneApi> {
  return {
    getScene({ query }) {
      if (query.source === undefined) return buildScene(currentHistory(requireSession(context)), query);
      const { run, moment } = query.source;
      const position = { at: moment.now, events: moment.events };
      const isOutOfTime = context.startDeadline(MAX_REPLAY_MS);
      return buildScene(openHistoryAt(run, position, isOutOfTime, context.historyOptions), query);
    },
  };
}
