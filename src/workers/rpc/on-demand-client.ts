import { connectWorker, type RpcClient } from './client.ts';
import type { WorkerLike } from './port.ts';

/** A client that starts its worker with the first request, and starts a new one after a crash or `close`. */
export function connectWorkerOnDemand<Api, ErrorKind extends string = never>(
  startWorker: () => WorkerLike,
  onCrash?: () => void,
): RpcClient<Api, ErrorKind> {
  let client: RpcClient<Api, ErrorKind> | null = null;
  return {
    request(request) {
      client ??= connectWorker<Api, ErrorKind>(startWorker(), () => {
        client = null;
        onCrash?.();
      });
      return client.request(request);
    },
    close() {
      client?.close();
      client = null;
    },
  };
}
