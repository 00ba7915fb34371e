/** Valid scenario files for tests: the built-in scenarios, and the complete examples in the manual. */
import { readdirSync, readFileSync } from 'node:fs';

const libraryFolder = new URL('../../../../content/scenarios/', import.meta.url);
const library = readdirSync(libraryFolder, { recursive: true, encoding: 'utf8' })
  .filter((name) => name.endsWith('.json'))
  .map((name) => readFileSync(new URL(name, libraryFolder), 'utf8'));

/** The Markdown of the manual's page on scenario files. */
export const manualPage = readFileSync(new URL('../../../../../docs/scenarios.md', import.meta.url), 'utf8');

export const manualExamples: readonly string[] = Array.from(
  manualPage.matchAll(/```json\n(\{\n.*?\n\})\n```/gs),
  ([, text]) => text!,
);

export const validScenarioTexts: readonly string[] = [...library, ...manualExamples];
