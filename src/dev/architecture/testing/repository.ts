/** The repository's own files, read once for the architecture tests. */
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import ts from 'typescript';
import { repositoryRoot } from '../../setup/install.mjs';

export const parseSource = (path: string, text: string): ts.SourceFile =>
  ts.createSourceFile(path, text, ts.ScriptTarget.ES2023, true);

const pathsIn = (folder: string): string[] =>
  readdirSync(join(repositoryRoot, folder), { recursive: true, encoding: 'utf8' })
    .filter((path) => /\.(tsx?|mjs|css|json|md|svg)$/.test(path))
    .map((path) => `${folder}/${path.replaceAll('\\', '/')}`);

/** Code, data and docs. Paths are relative to the repository. */
export const textFiles = ['README.md', 'CONTRIBUTING.md', ...['src', 'e2e', 'docs'].flatMap(pathsIn)].map((path) => ({
  path,
  text: readFileSync(join(repositoryRoot, path), 'utf8'),
}));

/** The parsed scripts in `src`, without `*.test.ts` files. Paths are relative to `src`. */
export const sourceFiles = textFiles
  .filter(({ path }) => /^src\/.*(?<!\.test)\.(tsx?|mjs)$/.test(path))
  .map(({ path, text }) => ({ path: path.slice('src/'.length), source: parseSource(path, text) }));
