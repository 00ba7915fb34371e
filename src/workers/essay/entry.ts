import { createRpcHandler, serveRpc } from '../rpc/server.ts';
import type { EssayApi } from './protocol.ts';
import { createEssayService } from './service.ts';

serveRpc(self, createRpcHandler<EssayApi>(createEssayService()));
