import { cases } from '../../../dev/testing/cases.ts';
import type { ModelBounds } from '../types.ts';

/** As far as fits into every day's run; `npm test -- --long` goes a term further. */
export const extendedBounds = (bounds: ModelBounds): ModelBounds =>
  cases(1) === 1 ? bounds : { ...bounds, term: bounds.term + 1 };
