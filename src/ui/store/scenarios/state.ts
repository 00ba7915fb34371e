/** The scenario library, and which of its scenarios the user has completed. */
import type { RuleId } from '../../../raft/catalog/index.ts';
import type { ScenarioMetadata } from '../../../formats/scenario/metadata.ts';

export interface ScenarioState {
  /** The names of the library scenarios that the user has played to the end. */
  readonly completedScenarios: readonly string[];
}

export const initialScenarioState: ScenarioState = { completedScenarios: [] };

/** The data on a library scenario's card. */
export interface LibraryCard extends ScenarioMetadata {
  readonly name: string;
  /** The scenario's number in the library. Variants of a scenario share a number. */
  readonly number: number;
  /** The id of the group that the library lists the scenario under. */
  readonly topicId: string;
  readonly rules: readonly RuleId[];
  readonly servers: number;
}

export interface ScenarioLibrary {
  readonly topics: readonly { readonly id: string; readonly title: string }[];
  /** In teaching order within their topics. */
  readonly cards: readonly LibraryCard[];
}
