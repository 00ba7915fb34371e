/** The entry point of the worker that grades submissions. The page cancels grading by terminating it. */
import { serveRpc } from '../rpc/server.ts';
import { createGradingService } from './service.ts';

serveRpc(self, createGradingService());
