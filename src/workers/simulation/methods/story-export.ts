import { forkHistory } from '../../../history/record/fork.ts';
import { listStoryRows } from '../../../history/steps/story-rows.ts';
import type { RpcMethods } from '../../rpc/server.ts';
import type { StoryExportApi } from '../protocol.ts';
import { buildScene } from '../scene/builder.ts';
import { currentHistory } from '../session/session.ts';
import { type MethodContext, requireSession } from './context.ts';

export function createStoryExportMethods(context: MethodContext): RpcMethods<StoryExportApi> {
  const getHistory = () => currentHistory(requireSession(context));
  return {
    getStoryRows: ({ breaks }) => ({
      rows: listStoryRows(getHistory(), breaks),
      serverCount: getHistory().end.nodes.length,
    }),
    getSceneAt: ({ query, moment }) => buildScene(forkHistory(getHistory(), moment), query),
  };
}
