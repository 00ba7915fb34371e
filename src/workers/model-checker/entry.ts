/** What the browser starts for each search. Ending the worker gives its memory back. */
import { createModelCheckerHandler } from './service.ts';
import type { ModelCheckerMessage } from './protocol.ts';

const scope = self as DedicatedWorkerGlobalScope;
const handle = createModelCheckerHandler(() => performance.now());

scope.addEventListener('message', ({ data }) => scope.postMessage(handle(data as ModelCheckerMessage)));
