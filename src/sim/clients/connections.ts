/** The server's end of a client's connection. Raft knows a request by its number; who asked, and for what, is kept here. */
import type { Answer, Input, RequestId } from '../../raft/types.ts';
import type { ClientAnswer, ClientRequest } from '../envelope.ts';
import { type Reply, valueIn } from '../machine.ts';
import type { Node } from '../node.ts';
import { Mark } from '../types.ts';
import type { World } from '../world.ts';

const NO_REPLY: Reply = { result: '', remark: '' };

/** Returns what Raft is to be told of it. */
export function acceptRequest(node: Node, asked: ClientRequest): Input {
  const { request, command, way, seen = 0 } = asked;
  node.requests.push(asked);
  return way === undefined ? { type: 'clientRequest', request, command } : { type: 'read', request, way, seen };
}

/** Raft's answer, with what the state machine has to say. */
export function closeRequest(world: World, node: Node, request: RequestId, answer: Answer): ClientAnswer {
  const place = node.requests.findIndex((open) => open.request === request);
  const asked = node.requests.splice(place, 1)[0]!;
  const { client, command } = asked;
  let reply = NO_REPLY;
  if (answer.status === 'applied') reply = world.results[answer.index - world.firstResult] ?? NO_REPLY;
  if (answer.status === 'read') reply = valueIn(node.machine, String(command['key']));
  const body: ClientAnswer = { type: 'ClientAnswer', client, request, answer, result: reply.result };
  const told = reply.remark === '' ? body : { ...body, remark: reply.remark };
  world.draft.served = [...world.draft.served, { asked, told }];
  if (answer.status === 'read') world.draft.marks |= Mark.client;
  return told;
}
