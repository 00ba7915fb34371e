/**
 * A builder for the event rows that the narration tests describe. `happenings` are the things that the server did, and
 * `fired` lists the rules that applied.
 */
import type { Happening } from '../../history/describe/happening.ts';
import type { EventRow } from '../../history/describe/types.ts';

export const row = (happenings: readonly Happening[], overrides: Partial<EventRow> = {}): EventRow => ({
  id: 1,
  at: 0,
  kind: 'deliver',
  server: 3,
  cause: 0,
  previous: 0,
  message: 0,
  marks: 0,
  happenings,
  fired: [],
  ...overrides,
});
