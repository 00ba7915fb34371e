import { cases } from '../../../dev/testing/cases.ts';
import type { ModelBounds } from '../types.ts';

/** The usual bounds, or one more term when `RAFTARIUM_TIMES` is set. */
export const extendedBounds = (bounds: ModelBounds): ModelBounds =>
  cases(1) === 1 ? bounds : { ...bounds, term: bounds.term + 1 };
