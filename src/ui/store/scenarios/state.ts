/** The scenario library, and which of its scenarios the user has completed. */
import type { ScenarioListing } from '../../../content/scenarios/families.ts';
import type { RuleId } from '../../../raft/catalog/index.ts';
import type { ScenarioMetadata } from '../../../formats/scenario/metadata.ts';

export interface ScenarioState {
  /** The names of the library scenarios that the user has played to the end. */
  readonly completedScenarios: readonly string[];
}

export const initialScenarioState: ScenarioState = { completedScenarios: [] };

/** What a library scenario's file says about it. */
export interface ScenarioDescription extends ScenarioMetadata {
  /** The rules that the file mentions, in the order of Figure 2. */
  readonly rules: readonly RuleId[];
  readonly servers: number;
}

/** The data on a library scenario's card. */
export type LibraryCard = ScenarioListing & ScenarioDescription;

export interface ScenarioLibrary {
  /** In teaching order. A scenario's variants follow it. */
  readonly cards: readonly LibraryCard[];
}
