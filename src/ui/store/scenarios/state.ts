/** The scenario that the run began as, and those of the library. */
import type { ScenarioMetadata } from '../../../formats/scenario/metadata.ts';
import type { StoryStep } from '../../../formats/scenario/index.ts';
import type { BranchId } from '../../../history/index.ts';
import type { RunCommand } from '../../../sim/index.ts';

export interface ScenarioState {
  /** What the run began as; null for a fresh cluster. */
  readonly scenario: OpenScenario | null;
  /** Names of library scenarios that the reader has seen to their end. */
  readonly done: readonly string[];
}

export interface OpenScenario {
  /** Its name in the library; '' for one from a file or a link. */
  readonly name: string;
  readonly title: string;
  /** In the order of their moments. */
  readonly story: readonly StoryStep[];
  /** What is done in it; a line with other acts is not what it tells. */
  readonly acts: readonly RunCommand[];
  /** The text it was read from; '' where there was none. */
  readonly text: string;
  /** The branch that it tells; left out, the first. */
  readonly branch?: BranchId;
}

export const initialScenarioState: ScenarioState = { scenario: null, done: [] };

/** A scenario of the library as a card shows it. */
export interface LibraryCard extends ScenarioMetadata {
  readonly name: string;
  /** From 1, as scripts and books of the project count them: 8 is Figure 8. */
  readonly number: number;
  readonly pack: string;
  readonly rules: readonly string[];
  readonly servers: number;
}

export interface ScenarioLibrary {
  readonly packs: readonly { readonly id: string; readonly title: string }[];
  /** In teaching order within their packs. */
  readonly cards: readonly LibraryCard[];
}
