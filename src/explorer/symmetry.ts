/** Which servers can change places. What a state says moves with the names; what the model says stays, and tells them apart. */
import { flightShape } from './describe.ts';
import { emptyShape, include, name, say, type Shape } from './shape.ts';
import type { Flight } from './choice.ts';
import type { Model } from './types.ts';
import type { ServerId } from '../raft/index.ts';

/** Says the same about two servers only if the model is the same with their names exchanged. */
export function distinctions(model: Model<unknown>): Shape {
  const { options, bounds, nodes, named = [], earlier = [], newcomers = 0 } = model;
  const shape = emptyShape();
  name(shape, ...options.voters);
  name(shape, ...(bounds.among ?? []));
  // New servers come in the order of their numbers.
  const unborn = nodes.slice(nodes.length - newcomers).map(({ server }) => server.id);
  for (const id of [...named, ...unborn]) name(shape, id);
  // One end of each earlier message keeps its name. Those to whom it has sent the same can still change places.
  for (const id of new Set(earlier.map(askerOf))) name(shape, id);
  include(shape, ...earlier.map(withAsker));
  return shape;
}

const askerOf = ({ from, to, message }: Flight): ServerId => (message.type.endsWith('Response') ? to : from);

function withAsker(flight: Flight): Shape {
  const shape = emptyShape();
  say(shape, askerOf(flight), JSON.stringify(flight.message));
  include(shape, flightShape(flight));
  return shape;
}
