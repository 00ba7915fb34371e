/** A `Worker` that runs the real worker code in the test's thread. Messages are cloned and arrive asynchronously. */
import type { HistoryOptions } from '../../history/index.ts';
import type { ModelCheckerMessage } from '../../workers/model-checker/protocol.ts';
import { createModelCheckerHandler } from '../../workers/model-checker/service.ts';
import type { MessagePortLike } from '../../workers/rpc/port.ts';
import { serve } from '../../workers/simulation/serve.ts';

type Listener = (event: { readonly data: unknown }) => void;

export interface InProcessWorkers {
  /** Replaces the global `Worker`. */
  readonly Worker: new (script: URL) => MessagePortLike;
  /** Delivers the messages that are waiting, in both directions. Returns false if there were none. */
  deliver(): boolean;
}

export function createInProcessWorkers(simulationOptions: HistoryOptions): InProcessWorkers {
  const deliveries: (() => void)[] = [];
  const now = () => performance.now();

  function startScript({ pathname }: URL, scope: MessagePortLike): void {
    if (pathname.includes('/workers/simulation/')) return serve(scope, now, simulationOptions);
    if (!pathname.includes('/workers/model-checker/')) throw new Error(`No in-process worker for ${pathname}`);
    const handle = createModelCheckerHandler(now);
    scope.addEventListener('message', ({ data }) => scope.postMessage(handle(data as ModelCheckerMessage)));
  }

  class InProcessWorker implements MessagePortLike {
    readonly #pageListeners: Listener[] = [];
    readonly #workerListeners: Listener[] = [];
    #terminated = false;

    constructor(script: URL) {
      startScript(script, {
        postMessage: (message) => this.#send(this.#pageListeners, message),
        addEventListener: (type, listener) => void (type === 'message' && this.#workerListeners.push(listener)),
      });
    }
    addEventListener(type: string, listener: Listener): void {
      if (type === 'message') this.#pageListeners.push(listener);
    }
    postMessage(message: unknown): void {
      this.#send(this.#workerListeners, message);
    }
    terminate(): void {
      this.#terminated = true;
    }
    #send(listeners: readonly Listener[], message: unknown): void {
      const data: unknown = structuredClone(message);
      deliveries.push(() => {
        if (!this.#terminated) for (const listener of listeners) listener({ data });
      });
    }
  }

  return {
    Worker: InProcessWorker,
    deliver() {
      const due = deliveries.splice(0);
      for (const delivery of due) delivery();
      return due.length > 0;
    },
  };
}
