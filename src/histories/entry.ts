/** The Web Worker that checks a history file. The page cancels a check by terminating it. */
import { createHistoryHandler, type HistoryRequest } from './handler.ts';

const scope = self as DedicatedWorkerGlobalScope;
const handle = createHistoryHandler();

scope.addEventListener('message', ({ data }) => scope.postMessage(handle(data as HistoryRequest)));
