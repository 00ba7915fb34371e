/** Which servers can change places. What a state says moves with the names; what the model says stays, and tells them apart. */
import { messageShape } from './value-shapes.ts';
import { emptyShape, addShapes, addServers, addValue, type HashShape } from './shape.ts';
import type { ModelMessage } from './choice.ts';
import type { RaftModel } from './types.ts';
import type { ServerId } from '../../raft/index.ts';

/** Says the same about two servers only if the model is the same with their names exchanged. */
export function symmetryClasses(model: RaftModel<unknown>): HashShape {
  const { options, bounds, nodes, named = [], earlier = [], newServers = 0 } = model;
  const shape = emptyShape();
  addServers(shape, ...options.voters);
  addServers(shape, ...(bounds.among ?? []));
  // New servers come in the order of their numbers.
  const unborn = nodes.slice(nodes.length - newServers).map(({ server }) => server.id);
  for (const id of [...named, ...unborn]) addServers(shape, id);
  // One end of each earlier message keeps its name. Those to whom it has sent the same can still change places.
  for (const id of new Set(earlier.map(askerOf))) addServers(shape, id);
  addShapes(shape, ...earlier.map(withAsker));
  return shape;
}

const askerOf = ({ from, to, message }: ModelMessage): ServerId => (message.type.endsWith('Response') ? to : from);

function withAsker(flight: ModelMessage): HashShape {
  const shape = emptyShape();
  addValue(shape, askerOf(flight), JSON.stringify(flight.message));
  addShapes(shape, messageShape(flight));
  return shape;
}
