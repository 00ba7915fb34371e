/**
 * Determines which servers are interchangeable. Anything in the model that refers to a specific server breaks the
 * symmetry.
 */
import { messageShape } from './value-shapes.ts';
import { emptyShape, addShapes, addServers, addValue, type HashShape } from './shape.ts';
import type { ModelMessage } from './choice.ts';
import type { RaftModel } from './types.ts';
import type { ServerId } from '../../raft/index.ts';

/** Returns a shape in which two servers have the same hash only if swapping their ids leaves the model unchanged. */
export function symmetryClasses(model: RaftModel<unknown>): HashShape {
  const { options, bounds, nodes, named = [], earlier = [], newServers = 0 } = model;
  const shape = emptyShape();
  addServers(shape, ...options.voters);
  addServers(shape, ...(bounds.among ?? []));
  // New servers are added in the order of their ids, so they are not interchangeable.
  const futureServers = nodes.slice(nodes.length - newServers).map(({ server }) => server.id);
  for (const id of [...named, ...futureServers]) addServers(shape, id);
  // For messages sent before the search, fix the id of the server that made the request. Servers that got identical
  // requests from it remain interchangeable.
  for (const id of new Set(earlier.map(requesterOf))) addServers(shape, id);
  addShapes(shape, ...earlier.map(shapeWithRequester));
  return shape;
}

const requesterOf = ({ from, to, message }: ModelMessage): ServerId => (message.type.endsWith('Response') ? to : from);

function shapeWithRequester(flight: ModelMessage): HashShape {
  const shape = emptyShape();
  addValue(shape, requesterOf(flight), JSON.stringify(flight.message));
  addShapes(shape, messageShape(flight));
  return shape;
}
