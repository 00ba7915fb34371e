import type { ReactNode } from 'react';

/** A symbol that the Playground draws, with its explanation. */
export interface LegendMark {
  readonly name: string;
  readonly drawing: ReactNode;
  readonly definition: string;
  /** The link, without "#", to a scenario or a lesson step that shows the mark. */
  readonly exampleLink?: string;
}

export interface LegendGroup {
  readonly title: string;
  /** How to read all marks of the group. */
  readonly summary: string;
  readonly marks: readonly LegendMark[];
}
