/** What the browser starts for each search. Ending the worker gives its memory back. */
import { createHandler } from './handler.ts';
import type { Request } from './protocol.ts';

const scope = self as DedicatedWorkerGlobalScope;
const handle = createHandler(() => performance.now());

scope.addEventListener('message', ({ data }) => scope.postMessage(handle(data as Request)));
