/** What one input makes of a node. */
import type { Options, Server } from '../../raft/index.ts';
import type { ModelMessage } from './choice.ts';
import { messageShape } from './value-shapes.ts';
import { isResponseTo, stepServer, isRepeatedByHeartbeat } from './server-step.ts';
import { shapeKey } from './shape.ts';
import type { ModelEvent, ModelNode } from './types.ts';

export interface NodeStepResult {
  /** The very same node where nothing has changed. */
  readonly after: ModelNode;
  readonly response: ModelMessage | undefined;
}

/** PS-4: a restart begins with what the disk holds. */
export const serverBeforeInput = ({ server, disk }: ModelNode, { type }: ModelEvent['input']): Server =>
  type === 'restart' && disk !== undefined ? { ...server, persistent: disk } : server;

export function stepNode(before: ModelNode, input: ModelEvent['input'], options: Options): NodeStepResult {
  const was = serverBeforeInput(before, input);
  const { server, sent } = stepServer(was, input, options);
  const down = input.type === 'crash';
  const answer = sent.find((flight) => isResponseTo(flight, input));
  const others = sent.filter((flight) => flight !== answer && !isRepeatedByHeartbeat(flight, server));
  if (server === was && !down && others.length === 0) return { after: before, response: answer };

  const { persistent, volatile } = server;
  const goesOn =
    !down && persistent.currentTerm === was.persistent.currentTerm && volatile.role.name === was.volatile.role.name;
  const outbox = new Map(
    [...(goesOn ? before.outbox : []), ...others].map((flight) => [shapeKey(messageShape(flight)), flight]),
  );
  const durable = volatile.writes.issued > was.volatile.writes.issued ? persistent : (before.disk ?? was.persistent);
  return {
    after: { server, down, outbox: [...outbox.values()], disk: durable === persistent ? undefined : durable },
    response: answer,
  };
}
