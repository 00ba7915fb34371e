/** The scenario library, and which of its scenarios the user has completed. */
import type { RuleId } from '../../../raft/catalog/index.ts';
import type { ScenarioMetadata } from '../../../formats/scenario/metadata.ts';

export interface ScenarioState {
  /** Names of library scenarios that the reader has seen to their end. */
  readonly completedScenarios: readonly string[];
}

export const initialScenarioState: ScenarioState = { completedScenarios: [] };

/** A scenario of the library as a card shows it. */
export interface LibraryCard extends ScenarioMetadata {
  readonly name: string;
  /** From 1, as scripts and books of the project count them: 8 is Figure 8. */
  readonly number: number;
  readonly pack: string;
  readonly rules: readonly RuleId[];
  readonly servers: number;
}

export interface ScenarioLibrary {
  readonly packs: readonly { readonly id: string; readonly title: string }[];
  /** In teaching order within their packs. */
  readonly cards: readonly LibraryCard[];
}
