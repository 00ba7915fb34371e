/** The scenarios of the library as cards. Their files are ours, and tested: what a card shows stands in them as it is. */
import type { RuleId } from '../../../raft/catalog/index.ts';
import { readMetadata, type FileMetadata } from '../../../formats/scenario/metadata.ts';
import type { LibraryScenario } from '../../../content/scenarios/index.ts';
import type { ScenarioLibrary, LibraryCard } from './state.ts';

/** Its files come when the first of them is asked for. */
const load = () => import('../../../content/scenarios/index.ts');

/** Null for a name that is none of the library's. */
export const loadScenarioText = async (name: string): Promise<string | null> =>
  (await load()).findLibraryScenario(name)?.text ?? null;

export async function loadLibrary(): Promise<ScenarioLibrary> {
  const [{ SCENARIO_GROUPS, SCENARIO_LIBRARY }, { RULES }] = await Promise.all([
    load(),
    import('../../../raft/catalog/index.ts'),
  ]);
  const rules = Object.keys(RULES) as RuleId[];
  return { packs: SCENARIO_GROUPS, cards: SCENARIO_LIBRARY.map((entry) => cardOf(entry, rules)) };
}

/** What of a file a card shows. */
interface Shown extends FileMetadata {
  readonly cluster?: { readonly servers?: number };
}

/** As the format has it where a file says nothing. */
const SERVERS = 5;

/** `rules`: the ids of all, in the order of Figure 2. */
function cardOf({ name, number, group, text }: LibraryScenario, rules: readonly RuleId[]): LibraryCard {
  const file = JSON.parse(text) as Shown;
  const spoken = new Set(text.match(/\b[A-Z]{2}-\d+\b/g));
  return {
    name,
    number,
    pack: group,
    ...readMetadata(file),
    rules: rules.filter((id) => spoken.has(id)),
    servers: file.cluster?.servers ?? SERVERS,
  };
}
