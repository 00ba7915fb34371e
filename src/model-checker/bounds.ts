/** How far a search goes: the fields, their ranges and their words. */
import { pluralize } from '../sim/util/english.ts';
import type { ModelCheckBounds } from './types.ts';

export interface BoundDefinition {
  readonly id: keyof ModelCheckBounds;
  readonly label: string;
  readonly min: number;
  readonly max: number;
  /** It may be Infinity as well. */
  readonly allowsInfinity?: true;
}

export const BOUNDS: readonly BoundDefinition[] = [
  { id: 'steps', label: 'Steps', min: 1, max: 999, allowsInfinity: true },
  { id: 'term', label: 'Highest term', min: 1, max: 9_999_999 },
  { id: 'writes', label: 'Client writes', min: 0, max: 999, allowsInfinity: true },
  { id: 'crashes', label: 'Crashes', min: 0, max: 99, allowsInfinity: true },
  { id: 'flights', label: 'Messages in flight', min: 0, max: 4 },
  { id: 'snapshots', label: 'Snapshots', min: 0, max: 9 },
  { id: 'changes', label: 'Changes of the members', min: 0, max: 4 },
  { id: 'transfers', label: 'Transfers', min: 0, max: 4 },
  { id: 'reads', label: 'Client reads', min: 0, max: 1 },
];

/** Elections alone, one message at a time: other bounds are said as what they add to these. */
export const ELECTIONS_ONLY: Omit<ModelCheckBounds, 'term'> = {
  steps: Infinity,
  writes: 0,
  crashes: 0,
  flights: 0,
  snapshots: 0,
  changes: 0,
  transfers: 0,
  reads: 0,
};

/** Null where all are in range. */
export function boundsProblem(bounds: ModelCheckBounds): string | null {
  const wrong = BOUNDS.find(({ id, min, max, allowsInfinity }) => {
    const value = bounds[id];
    return value === Infinity ? !allowsInfinity : !Number.isInteger(value) || value < min || value > max;
  });
  return wrong === undefined ? null : `${wrong.label} must be a whole number from ${wrong.min} to ${wrong.max}.`;
}

/** "12 steps, term 6, 1 crash, 2 writes, one message at a time" */
export function boundsText({
  steps,
  term,
  crashes,
  writes,
  flights,
  snapshots,
  changes,
  transfers,
  reads,
}: ModelCheckBounds): string {
  const some = (n: number, one: string, many: string) =>
    n === Infinity ? `any number of ${many}` : n === 0 ? `no ${one}` : pluralize(n, one, many);
  const ifAny = (n: number, one: string, many: string) => (n === 0 ? [] : [pluralize(n, one, many)]);
  return [
    some(steps, 'step', 'steps'),
    `term ${term}`,
    some(crashes, 'crash', 'crashes'),
    some(writes, 'write', 'writes'),
    ...ifAny(reads, 'read', 'reads'),
    ...ifAny(snapshots, 'snapshot', 'snapshots'),
    ...ifAny(changes, 'change of the members', 'changes of the members'),
    ...ifAny(transfers, 'transfer', 'transfers'),
    flights === 0 ? 'one message at a time' : pluralize(flights, 'message in flight', 'messages in flight'),
  ].join(', ');
}
