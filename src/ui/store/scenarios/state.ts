/** The scenario library, and which of its scenarios the user has completed. */
import type { SyllabusTopicId } from '../../../content/lessons/types.ts';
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
export interface LibraryCard extends ScenarioDescription {
  readonly name: string;
  readonly topicId: SyllabusTopicId;
  /** The name of the main scenario that this one is listed under, or null for a main scenario. */
  readonly variantOf: string | null;
}

export interface ScenarioLibrary {
  /** In teaching order. A scenario's variants follow it. */
  readonly cards: readonly LibraryCard[];
}
