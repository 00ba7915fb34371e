/**
 * A value as hashes of 64 bits: one of all that names no server, and one for each server of what is said about it. To rename
 * servers is then to reorder hashes, and no value has to be rewritten for that.
 */
import { NOBODY, type ServerId } from '../../raft/index.ts';

/** Two halves a hash. The nameless one stands first; that of server `id` at `2 * id`, where anything is said about it. */
export type HashShape = number[];

export const emptyShape = (): HashShape => [1, 2];

/** Each half has constants of its own, so that they collide independently. */
export function mixLow(hash: number, value: number): number {
  const once = Math.imul(hash ^ value, 0x9e3779b1);
  const twice = Math.imul(once ^ (once >>> 15), 0x85ebca6b);
  return ((twice ^ (twice >>> 13)) + 1) | 0;
}

export function mixHigh(hash: number, value: number): number {
  const once = Math.imul(hash ^ value, 0xc2b2ae35);
  const twice = Math.imul(once ^ (once >>> 16), 0x27d4eb2f);
  return ((twice ^ (twice >>> 14)) + 1) | 0;
}

/** Adds what names no server. The order matters. */
export function addValue(shape: HashShape, ...values: readonly (number | boolean | string)[]): void {
  for (const value of values) {
    if (typeof value === 'string') for (let i = 0; i < value.length; i++) stir(shape, value.charCodeAt(i));
    stir(shape, typeof value === 'string' ? ~value.length : Number(value));
  }
}

/** Adds a set of servers. */
export function addServers(shape: HashShape, ...ids: readonly ServerId[]): void {
  stir(shape, 0);
  for (const id of ids) if (id !== NOBODY) add(shape, id, 1, 1);
}

/** Adds a number for each server, by its id. One that is missing counts as 0. */
export function addPerServer(shape: HashShape, slots: ArrayLike<number>): void {
  stir(shape, 0);
  for (let id = 1; id < slots.length; id++) if (slots[id]) add(shape, id, slots[id]!, slots[id]!);
}

/** Adds other shapes, in any order. Several that differ in names alone must differ in one name only, such as a receiver. */
export function addShapes(shape: HashShape, ...members: readonly HashShape[]): void {
  let [low, high] = [0, 0];
  for (const member of members) {
    low += member[0]!;
    high += member[1]!;
    for (let at = 2; at < member.length; at += 2) {
      if (member[at] || member[at + 1]) add(shape, at / 2, member[at]! ^ member[0]!, member[at + 1]! ^ member[1]!);
    }
  }
  stir(shape, low);
  stir(shape, high);
}

/** Describes each object once: the same entry, log or message stands in many others. */
export function memoizeShape<Value extends object>(
  describe: (shape: HashShape, value: Value) => void,
): (value: Value) => HashShape {
  const known = new WeakMap<Value, HashShape>();
  return (value) => {
    let shape = known.get(value);
    if (shape === undefined) {
      describe((shape = emptyShape()), value);
      known.set(value, shape);
    }
    return shape;
  };
}

/** Equal for equal shapes, names included. */
export function shapeKey(shape: HashShape): string {
  let [low, high] = [0, 0];
  for (const half of shape) {
    low = mixLow(low, half);
    high = mixHigh(high, half);
  }
  return String.fromCharCode(low, low >>> 16, high, high >>> 16);
}

function stir(shape: HashShape, value: number): void {
  shape[0] = mixLow(shape[0]!, value);
  shape[1] = mixHigh(shape[1]!, value);
}

/** The nameless hash so far tells where in the value this is said. */
function add(shape: HashShape, id: ServerId, low: number, high: number): void {
  while (shape.length < 2 * id + 2) shape.push(0);
  shape[2 * id] = (shape[2 * id]! + mixLow(shape[0]!, low)) | 0;
  shape[2 * id + 1] = (shape[2 * id + 1]! + mixHigh(shape[1]!, high)) | 0;
}
