/** The Web Worker that checks a history file. The page cancels a check by terminating it. */
import { createHistoryCheckHandler, type HistoryCheckRequest } from './service.ts';

const scope = self as DedicatedWorkerGlobalScope;
const handle = createHistoryCheckHandler();

scope.addEventListener('message', ({ data }) => scope.postMessage(handle(data as HistoryCheckRequest)));
