/** The bounds of a search: their ranges, labels and summary. */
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
  { id: 'changes', label: 'Membership changes', min: 0, max: 4 },
  { id: 'transfers', label: 'Leadership transfers', min: 0, max: 4 },
  { id: 'reads', label: 'Client reads', min: 0, max: 1 },
];

/** Only elections, one message at a time. Other bounds are defined by what they add to these. */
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

/** Null if every bound is in range. */
export function boundsProblem(bounds: ModelCheckBounds): string | null {
  const wrong = BOUNDS.find(({ id, min, max, allowsInfinity }) => {
    const value = bounds[id];
    return value === Infinity ? !allowsInfinity : !Number.isInteger(value) || value < min || value > max;
  });
  return wrong === undefined ? null : `${wrong.label} must be a whole number from ${wrong.min} to ${wrong.max}.`;
}

/** "12 steps, maximum term 6, 1 crash, 2 writes, one message at a time" */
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
    n === Infinity ? `any number of ${many}` : n === 0 ? `no ${many}` : pluralize(n, one, many);
  const ifAny = (n: number, one: string, many: string) => (n === 0 ? [] : [pluralize(n, one, many)]);
  return [
    some(steps, 'step', 'steps'),
    `maximum term ${term}`,
    some(crashes, 'crash', 'crashes'),
    some(writes, 'write', 'writes'),
    ...ifAny(reads, 'read', 'reads'),
    ...ifAny(snapshots, 'snapshot', 'snapshots'),
    ...ifAny(changes, 'membership change', 'membership changes'),
    ...ifAny(transfers, 'leadership transfer', 'leadership transfers'),
    flights === 0 ? 'one message at a time' : pluralize(flights, 'message in flight', 'messages in flight'),
  ].join(', ');
}
