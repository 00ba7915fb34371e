import { scaledCaseCount } from '../../../dev/testing/cases.ts';
import type { ModelBounds } from '../types.ts';

/** Adds one term to the bounds when the environment variable `RAFTARIUM_TIMES` asks for a longer test run. */
export const extendedBounds = (bounds: ModelBounds): ModelBounds =>
  scaledCaseCount(1) === 1 ? bounds : { ...bounds, term: bounds.term + 1 };
