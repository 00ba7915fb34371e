import type { ReactElement } from 'react';

/** The instructor's assignments, as a card on the Teach page. */
export function AssignmentsCard(): ReactElement {
  return <section aria-label="Assignments" />;
}
