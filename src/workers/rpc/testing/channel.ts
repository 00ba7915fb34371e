/** Connects a client to a handler through a real message channel, so that requests and replies are really cloned. */
import { MessageChannel } from 'node:worker_threads';
import { connectWorker, type RpcClient } from '../client.ts';
import type { MessagePortLike, WorkerLike } from '../port.ts';
import { serveRpc } from '../server.ts';
import type { RpcCall } from '../types.ts';

export function connectOverChannel<Api, ErrorKind extends string = never>(
  handle: RpcCall<Api, ErrorKind>,
): RpcClient<Api, ErrorKind> {
  const { port1, port2 } = new MessageChannel();
  serveRpc(port2 as unknown as MessagePortLike, handle);
  const worker = Object.assign(port1, { terminate: () => port1.close() }) as unknown as WorkerLike;
  return connectWorker(worker, () => {
    throw new Error('A reply could not be read.');
  });
}
