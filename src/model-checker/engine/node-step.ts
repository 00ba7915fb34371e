/** Applies one input to a node, which is a server with its disk and its unsent requests. */
import type { Options, Server } from '../../raft/index.ts';
import type { ModelMessage } from './choice.ts';
import { messageShape } from './value-shapes.ts';
import { isResponseTo, stepServer, isRepeatedByHeartbeat } from './server-step.ts';
import { shapeKey } from './shape.ts';
import type { ModelEvent, ModelNode } from './types.ts';

export interface NodeStepResult {
  /** The same object as before if nothing changed. */
  readonly after: ModelNode;
  readonly response: ModelMessage | undefined;
}

/** Returns the server that handles the input. A restart begins from the state on disk (PS-4). */
export const serverBeforeInput = ({ server, disk }: ModelNode, { type }: ModelEvent['input']): Server =>
  type === 'restart' && disk !== undefined ? { ...server, persistent: disk } : server;

export function stepNode(before: ModelNode, input: ModelEvent['input'], options: Options): NodeStepResult {
  const previous = serverBeforeInput(before, input);
  const { server, sent } = stepServer(previous, input, options);
  const down = input.type === 'crash';
  const response = sent.find((flight) => isResponseTo(flight, input));
  const others = sent.filter((flight) => flight !== response && !isRepeatedByHeartbeat(flight, server));
  if (server === previous && !down && others.length === 0) return { after: before, response };

  const { persistent, volatile } = server;
  const keepsOutbox =
    !down &&
    persistent.currentTerm === previous.persistent.currentTerm &&
    volatile.role.name === previous.volatile.role.name;
  const outbox = new Map(
    [...(keepsOutbox ? before.outbox : []), ...others].map((flight) => [shapeKey(messageShape(flight)), flight]),
  );
  const durable =
    volatile.writes.issued > previous.volatile.writes.issued ? persistent : (before.disk ?? previous.persistent);
  return {
    after: { server, down, outbox: [...outbox.values()], disk: durable === persistent ? undefined : durable },
    response,
  };
}
