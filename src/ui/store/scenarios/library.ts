/**
 * Builds the scenario library's cards, one for each built-in scenario. A family is a main scenario followed by its
 * variants. The scenario files are tested, so they are read here without validation.
 */
import type { RuleId } from '../../../raft/catalog/index.ts';
import { readMetadata, type FileMetadata } from '../../../formats/scenario/metadata.ts';
import type { SyllabusTopicId } from '../../../content/lessons/types.ts';
import type { ScenarioLibrary, LibraryCard } from './state.ts';

/** The scenario files are loaded on first use. */
const importScenarios = () => import('../../../content/scenarios/index.ts');

/** Returns null if the library has no scenario with this name. */
export const loadScenarioText = async (name: string): Promise<string | null> =>
  (await importScenarios()).findLibraryScenario(name)?.text ?? null;

export async function loadLibrary(): Promise<ScenarioLibrary> {
  const [{ SCENARIO_FAMILIES, findLibraryScenario }, { RULES }] = await Promise.all([
    importScenarios(),
    import('../../../raft/catalog/index.ts'),
  ]);
  const rules = Object.keys(RULES) as RuleId[];
  const cards = (Object.keys(SCENARIO_FAMILIES) as SyllabusTopicId[]).flatMap((topicId) =>
    SCENARIO_FAMILIES[topicId].flatMap((family) =>
      family.map((name, i): LibraryCard => ({
        name,
        topicId,
        variantOf: i === 0 ? null : family[0],
        ...readCardFields(findLibraryScenario(name)!.text, rules),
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

/** `rules` lists all rule ids, in the order of Figure 2. */
function readCardFields(text: string, rules: readonly RuleId[]): Omit<LibraryCard, 'name' | 'topicId' | 'variantOf'> {
  const file = JSON.parse(text) as CardFields;
  // A rule id consists of two capital letters, a hyphen and a number.
  const mentionedRuleIds = new Set(text.match(/\b[A-Z]{2}-\d+\b/g));
  return {
    ...readMetadata(file),
    rules: rules.filter((id) => mentionedRuleIds.has(id)),
    servers: file.cluster?.servers ?? DEFAULT_SERVERS,
  };
}
