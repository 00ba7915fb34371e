import { createRpcHandler, serveRpc } from '../rpc/server.ts';
import type { RunningSaleApi } from './protocol.ts';
import { createRunningSaleService } from './service.ts';

serveRpc(self, createRpcHandler<RunningSaleApi>(createRunningSaleService()));
