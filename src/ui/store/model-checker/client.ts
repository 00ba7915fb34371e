/** The page's end of the line to a worker that searches. The worker starts with the first request, and anew after its end. */
import type { ModelCheckerReply, ModelCheckerService } from '../../../workers/model-checker/protocol.ts';
import type { WorkerLike } from '../run/connection.ts';

export interface ModelCheckerClient {
  /** Rejects with a sentence for the reader. */
  ask<Name extends keyof ModelCheckerService>(
    name: Name,
    ...args: Parameters<ModelCheckerService[Name]>
  ): Promise<ReturnType<ModelCheckerService[Name]>>;
  close(): void;
}

const GONE = {
  ok: false,
  problem: 'The search could not be loaded, or ran out of memory. The run is as you left it.',
} as const;

export function createModelCheckerClient(startWorker: () => WorkerLike): ModelCheckerClient {
  let worker: WorkerLike | null = null;
  const waiting: ((reply: ModelCheckerReply<never>) => void)[] = [];

  function close(): void {
    worker?.terminate();
    worker = null;
    for (const settle of waiting.splice(0)) settle(GONE);
  }
  function connect(): WorkerLike {
    const fresh = startWorker();
    fresh.addEventListener(
      'message',
      ({ data }) => worker === fresh && waiting.shift()?.(data as ModelCheckerReply<never>),
    );
    for (const end of ['error', 'messageerror'] as const)
      fresh.addEventListener(end, () => worker === fresh && close());
    return fresh;
  }

  return {
    ask: (name, ...args) =>
      new Promise((resolve, reject) => {
        worker ??= connect();
        waiting.push((reply) => (reply.ok ? resolve(reply.value) : reject(new Error(reply.problem))));
        worker.postMessage({ name, args });
      }),
    close,
  };
}
