/** What one input makes of a node. */
import type { Options, Server } from '../raft/index.ts';
import type { Flight } from './choice.ts';
import { flightShape } from './describe.ts';
import { answers, feed, isRepeated } from './feed.ts';
import { keyOf } from './shape.ts';
import type { Event, Node } from './types.ts';

export interface Happened {
  /** The very same node where nothing has changed. */
  readonly after: Node;
  readonly answer: Flight | undefined;
}

/** PS-4: a restart begins with what the disk holds. */
export const takerOf = ({ server, disk }: Node, { type }: Event['input']): Server =>
  type === 'restart' && disk !== undefined ? { ...server, persistent: disk } : server;

export function happen(before: Node, input: Event['input'], options: Options): Happened {
  const was = takerOf(before, input);
  const { server, sent } = feed(was, input, options);
  const down = input.type === 'crash';
  const answer = sent.find((flight) => answers(flight, input));
  const others = sent.filter((flight) => flight !== answer && !isRepeated(flight, server));
  if (server === was && !down && others.length === 0) return { after: before, answer };

  const { persistent, volatile } = server;
  const goesOn =
    !down && persistent.currentTerm === was.persistent.currentTerm && volatile.role.name === was.volatile.role.name;
  const outbox = new Map(
    [...(goesOn ? before.outbox : []), ...others].map((flight) => [keyOf(flightShape(flight)), flight]),
  );
  const durable = volatile.writes.issued > was.volatile.writes.issued ? persistent : (before.disk ?? was.persistent);
  return {
    after: { server, down, outbox: [...outbox.values()], disk: durable === persistent ? undefined : durable },
    answer,
  };
}
