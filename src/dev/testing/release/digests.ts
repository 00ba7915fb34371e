/** Tells what has changed since the last release, without the git history, which a shallow clone lacks. */
import { hash } from 'node:crypto';
import { globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { LEVELS } from '#content/break-it/levels.ts';
import { LESSONS, type Lesson, tour } from '#content/lessons/index.ts';
import { findLibraryScenario, SCENARIO_LIBRARY } from '#content/scenarios/index.ts';
import { repositoryRoot } from '../../setup/install.ts';
import released from './released-digests.json' with { type: 'json' };

const SEARCH_SOURCES = 'src/{raft,model-checker}/**/*.ts';

export type DigestKey = `${'lesson' | 'scenario' | 'level'}/${string}` | 'searches';

const digestOf = (content: unknown): string => hash('sha256', JSON.stringify(content)).slice(0, 12);

export const digestOfLesson = (lesson: Lesson): string =>
  digestOf([lesson, Object.values(lesson.runs).map((run) => 'scenario' in run && findLibraryScenario(run.scenario))]);

const searchSources = (): readonly string[] =>
  globSync(SEARCH_SOURCES, { cwd: repositoryRoot })
    .filter((path) => !path.endsWith('.test.ts'))
    .map((path) => readFileSync(join(repositoryRoot, path), 'utf8'))
    .sort();

export const CURRENT_DIGESTS: Readonly<Partial<Record<DigestKey, string>>> = Object.fromEntries([
  ...[...LESSONS, tour].map((lesson) => [`lesson/${lesson.id}`, digestOfLesson(lesson)]),
  ...SCENARIO_LIBRARY.map(({ name, text }) => [`scenario/${name}`, digestOf(text)]),
  ...LEVELS.map((level) => [`level/${level.rule}`, digestOf(level)]),
  ['searches', digestOf(searchSources())],
]);

/** New content counts as changed. */
export function hasChangedSinceRelease(key: DigestKey): boolean {
  if (CURRENT_DIGESTS[key] === undefined) throw new Error(`${key} is not a lesson, a scenario or a level.`);
  return CURRENT_DIGESTS[key] !== (released.digests as typeof CURRENT_DIGESTS)[key];
}
