/**
 * Builds the scenario library's cards, one for each built-in scenario. A family is a main scenario followed by its
 * variants. The scenario files are tested, so they are read here without validation.
 */
import { type RuleId, RULES } from '../../../raft/catalog/index.ts';
import { readMetadata, type FileMetadata } from '../../../formats/scenario/metadata.ts';
import type { SyllabusTopicId } from '../../../content/lessons/types.ts';
import { SCENARIO_FAMILIES } from '../../../content/scenarios/families.ts';
import { loadLibraryScenario } from '../../../content/scenarios/loader.ts';
import type { ScenarioDescription, ScenarioLibrary, LibraryCard } from './state.ts';

/** Returns null if the library has no scenario with this name. */
export const loadScenarioText = async (name: string): Promise<string | null> =>
  (await loadLibraryScenario(name))?.text ?? null;

/** Downloads only the scenario's topic. Returns null if the library has no scenario with this name. */
export async function loadScenarioDescription(name: string): Promise<ScenarioDescription | null> {
  const text = await loadScenarioText(name);
  return text === null ? null : readDescription(text);
}

export async function loadLibrary(): Promise<ScenarioLibrary> {
  const { findLibraryScenario } = await import('../../../content/scenarios/index.ts');
  const cards = (Object.keys(SCENARIO_FAMILIES) as SyllabusTopicId[]).flatMap((topicId) =>
    SCENARIO_FAMILIES[topicId].flatMap((family) =>
      family.map((name, i): LibraryCard => ({
        name,
        topicId,
        variantOf: i === 0 ? null : family[0],
        ...readDescription(findLibraryScenario(name)!.text),
      })),
    ),
  );
  return { cards };
}

/** The fields of a scenario file that a card shows. */
interface CardFields extends FileMetadata {
  readonly cluster?: { readonly servers?: number };
}

/** The scenario format's default cluster size. */
const DEFAULT_SERVERS = 5;

function readDescription(text: string): ScenarioDescription {
  const file = JSON.parse(text) as CardFields;
  // A rule id consists of two capital letters, a hyphen and a number.
  const mentionedRuleIds = new Set(text.match(/\b[A-Z]{2}-\d+\b/g));
  return {
    ...readMetadata(file),
    rules: (Object.keys(RULES) as RuleId[]).filter((id) => mentionedRuleIds.has(id)),
    servers: file.cluster?.servers ?? DEFAULT_SERVERS,
  };
}
