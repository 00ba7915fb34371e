/** The entry point of the worker that reads log files. The page cancels reading by terminating it. */
import { createRpcHandler, serveRpc } from '../rpc/server.ts';

serveRpc(self, createRpcHandler<object>({}));
