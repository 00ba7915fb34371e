/**
 * The entry point of the worker that checks a file of client operations for linearizability. The page cancels a check
 * by terminating it.
 */
import { serveRpc } from '../rpc/server.ts';
import { createHistoryCheckService } from './service.ts';

serveRpc(self, createHistoryCheckService());
