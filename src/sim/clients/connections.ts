/** The server's end of a client's connection. Raft knows a request by its number; who asked, and for what, is kept here. */
import type { Answer, Input, RequestId } from '../../raft/core/types.ts';
import type { ClientResponse, ClientRequest } from '../state/envelope.ts';
import { type ApplyResult, readKey } from '../state/state-machine.ts';
import type { SimNode } from '../state/node.ts';
import { EventMark } from '../state/types.ts';
import type { World } from '../state/world.ts';

const NO_REPLY: ApplyResult = { result: '', remark: '' };

/** Returns what Raft is to be told of it. */
export function acceptRequest(node: SimNode, asked: ClientRequest): Input {
  const { request, command, way, seen = 0 } = asked;
  node.requests.push(asked);
  return way === undefined ? { type: 'clientRequest', request, command } : { type: 'read', request, way, seen };
}

/** Raft's answer, with what the state machine has to say. */
export function closeRequest(world: World, node: SimNode, request: RequestId, answer: Answer): ClientResponse {
  const place = node.requests.findIndex((open) => open.request === request);
  const asked = node.requests.splice(place, 1)[0]!;
  const { client, command } = asked;
  let reply = NO_REPLY;
  if (answer.status === 'applied') reply = world.results[answer.index - world.firstResult] ?? NO_REPLY;
  if (answer.status === 'read') reply = readKey(node.machine, String(command['key']));
  const body: ClientResponse = { type: 'ClientAnswer', client, request, answer, result: reply.result };
  const told = reply.remark === '' ? body : { ...body, remark: reply.remark };
  world.draft.served = [...world.draft.served, { asked, told }];
  if (answer.status === 'read') world.draft.marks |= EventMark.client;
  return told;
}
