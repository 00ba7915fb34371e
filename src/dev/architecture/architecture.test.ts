import { readdirSync, readFileSync } from 'node:fs';
import ts from 'typescript';
import { describe, expect, test } from 'vitest';
import { firstCycle, floors, forbiddenImports, isTest, roomOf } from './imports.ts';
import { findMismatchedClasses } from './css-classes.ts';
import {
  findColorLiterals,
  findLeftovers,
  findNondeterminism,
  MAX_LINES,
  findLongFile,
  findStyleColors,
} from './source-rules.ts';

// The lock of the house: its scanners are tried on small strings first, then on every source.

const parse = (path: string, text: string) => ts.createSourceFile(path, text, ts.ScriptTarget.ES2023, true);
const imports = (path: string, text: string) => forbiddenImports(path, parse(path, text));

describe('arrows', () => {
  test.each([
    ['up', 'raft/step.ts', `import { x } from '../sim/world.ts';`],
    ['up, from a test', 'raft/step.test.ts', `import { x } from '../sim/world.ts';`],
    ['up, types alone', 'sim/world.ts', `import type { X } from '../store/types.ts';`],
    ['up, from a deeper folder', 'sim/faults/crash.ts', `import { x } from '../../worker/handler.ts';`],
    ['sideways', 'narration/a.ts', `import { x } from '../geometry/b.ts';`],
    ['sideways, types alone', 'narration/a.ts', `import type { X } from '../worker/protocol.ts';`],
    ['re-exported', 'sim/index.ts', `export * from '../worker/protocol.ts';`],
    ['on demand', 'sim/a.ts', `const x = await import('../views/stage.tsx');`],
    ['inside a type', 'sim/a.ts', `type X = import('../store/types.ts').X;`],
    ['as a Worker', 'sim/a.ts', `new Worker(new URL('../worker/entry.ts', import.meta.url));`],
    ['for its effect', 'raft/a.ts', `import '../app/main.tsx';`],
    ['a value into a view', 'views/a.tsx', `import { step } from '../raft/step.ts';`],
    ['a value among types into a view', 'views/a.tsx', `import { type A, b } from '../sim/types.ts';`],
    ['a package into the core', 'raft/a.ts', `import * as v from 'valibot';`],
    ['React into the worker', 'worker/a.ts', `import { useState } from 'react';`],
    ["a test's helper into a source", 'raft/a.ts', `import { x } from '../testing/arrows.ts';`],
    ['one view into another', 'views/stage/a.tsx', `import { B } from '../logs/B.tsx';`],
    ['a room without a floor', 'cellar/a.ts', `import { x } from '../raft/step.ts';`],
  ])('forbidden: %s', (_, path, text) => expect(imports(path, text)).toHaveLength(1));

  test.each([
    ['down', 'sim/world.ts', `import { step } from '../raft/step.ts';`],
    ['within the room', 'sim/faults/crash.ts', `import { x } from '../world.ts';`],
    ['types into a view', 'views/a.tsx', `import type { Server } from '../raft/types.ts';`],
    ['types one by one into a view', 'views/a.tsx', `import { type Server } from '../raft/types.ts';`],
    ['a view into one that is made of it', 'views/phone/a.tsx', `import { B } from '../panel/B.tsx';`],
    ['a view of the store', 'views/a.tsx', `import { useRun } from '../store/index.ts';`],
    ['sideways from a test', 'narration/a.test.ts', `import { x } from '../geometry/b.ts';`],
    ['a package into a test', 'raft/a.test.ts', `import fc from 'fast-check';`],
    ['a file of the top folder into a tool', 'tools/a.ts', `new URL('../../package.json', import.meta.url);`],
    ['an import in a comment', 'raft/a.ts', `// import { x } from '../sim/world.ts';`],
  ])('allowed: %s', (_, path, text) => expect(imports(path, text)).toEqual([]));
});

test('a circle of imports is found, also through a file that is loaded later; types alone make none', () => {
  const cycle = (...texts: readonly string[]) =>
    firstCycle(new Map(texts.map((text, i) => [`sim/${i}.ts`, parse(`sim/${i}.ts`, text)])));
  expect(cycle(`import './1.ts';`, `export * from './2.ts';`, `await import('./1.ts');`)).toEqual([
    'sim/1.ts',
    'sim/2.ts',
    'sim/1.ts',
  ]);
  expect(cycle(`import './1.ts';`, `import type { A } from './0.ts';`)).toEqual([]);
});

describe('words', () => {
  test.each([
    'const x = Math.random();',
    'const x = Math.pow(2, y);',
    'const x = y ** 0.5;',
    'const { sin } = Math;',
    'const x = new Date();',
    'const x = performance.now();',
    'setTimeout(f, 1);',
    'const x = n.toLocaleString();',
    'names.sort((a, b) => a.localeCompare(b));',
    'new Intl.NumberFormat();',
  ])('impure: %s', (text) => expect(findNondeterminism('sim/a.ts', parse('sim/a.ts', text))).toHaveLength(1));

  test.each(['Math.floor(2 ** 32 * Math.max(a, Math.PI));', '// no Date, no Math.random', 'const t = a.performance;'])(
    'pure: %s',
    (text) => expect(findNondeterminism('sim/a.ts', parse('sim/a.ts', text))).toEqual([]),
  );

  test.each([
    `const c = '#10202b';`,
    'const c = `1px solid #fff ${x}`;',
    `const c = 'rgb(0 0 0)';`,
    `const c = 'hsla(1, 2%, 3%)';`,
    '<path fill="red" />',
    '<path stroke="#123456" />',
  ])('a colour: %s', (text) => expect(findColorLiterals('a.tsx', parse('a.tsx', text))).toHaveLength(1));

  test.each([
    `'#figure-8'`,
    `'url(#abc)'`,
    '<path fill="none" stroke="var(--ink)" />',
    '/* #fff */',
    '<a href="#x" />',
  ])('no colour: %s', (text) => expect(findColorLiterals('a.tsx', parse('a.tsx', text))).toEqual([]));

  test('a colour in a style sheet, but not an id or a comment', () => {
    expect(findStyleColors('a.css', '#abc { /* #fff */ color: var(--ink); }')).toEqual([]);
    expect(findStyleColors('a.css', '.a { color: #fff; border: 1px solid rgb(0 0 0 / 0.5) }')).toHaveLength(2);
  });

  test('unfinished texts, places on one machine, and long files are found', () => {
    expect(findLeftovers('a.ts', ['// FIX', 'ME later'].join(''))).toHaveLength(1);
    expect(findLeftovers('a.ts', ["open('", 'tmp', "a')"].join('/'))).toHaveLength(1);
    expect(findLeftovers('a.ts', "import './work/a.ts'; fixme")).toEqual([]);
    expect(findLongFile('a.ts', 'x\n'.repeat(MAX_LINES + 1))).toHaveLength(1);
    expect(findLongFile('a.ts', 'x\n'.repeat(MAX_LINES))).toEqual([]);
  });
});

test('a class that a style sheet has not, and one that nobody uses', () => {
  const sheet = { path: 'src/a/A.module.css', text: '/* .old */ .box { margin: 0.5em } .title:hover {}' };
  const source = (text: string) => [{ path: 'src/a/A.tsx', text: `import styles from './A.module.css'; ${text}` }];
  expect(findMismatchedClasses(source('styles.box; styles.title;'), [sheet])).toEqual([]);
  expect(findMismatchedClasses(source('styles.box; styles.titel;'), [sheet])).toHaveLength(2);
  expect(findMismatchedClasses(source('styles[kind]'), [sheet])).toEqual([]);
});

describe('every source', () => {
  const files = [...textsOf('src'), ...textsOf('e2e'), { path: 'README.md', text: read('README.md') }];
  const sources = files
    .filter(({ path }) => /^src\/.*\.(ts|tsx)$/.test(path))
    .map(({ path, text }) => ({ path: path.slice('src/'.length), source: parse(path, text) }));
  const own = sources.filter(({ path }) => !isTest(path));

  test('is there to be read', () => expect(own).not.toEqual([]));

  test('imports only from floors below', () =>
    expect(sources.flatMap(({ path, source }) => forbiddenImports(path, source))).toEqual([]));

  test('is in no circle of imports', () =>
    expect(firstCycle(new Map(own.map(({ path, source }) => [path, source])))).toEqual([]));

  test('lies in a room that has a floor', () => {
    const rooms = new Set(sources.map(({ path }) => roomOf(path)).filter(Boolean));
    expect([...rooms].filter((room) => floors[room] === undefined)).toEqual([]);
  });

  test('is deterministic in raft, linearizability and sim', () =>
    expect(
      own
        .filter(({ path }) => /^(raft|linearizability|sim)\//.test(path))
        .flatMap(({ path, source }) => findNondeterminism(path, source)),
    ).toEqual([]));

  test('holds no colour outside design', () =>
    expect(
      own
        .filter(({ path }) => !path.startsWith('design/'))
        .flatMap(({ path, source }) => findColorLiterals(path, source)),
    ).toEqual([]));

  test('takes its colours from the tokens of design', () =>
    expect(
      files
        .filter(({ path }) => path.endsWith('.css') && !path.startsWith('src/design/'))
        .flatMap(({ path, text }) => findStyleColors(path, text)),
    ).toEqual([]));

  test('names the classes that its style sheets have', () => {
    const code = files.filter(({ path }) => /\.tsx?$/.test(path) && !isTest(path));
    expect(
      findMismatchedClasses(
        code,
        files.filter(({ path }) => path.endsWith('.module.css')),
      ),
    ).toEqual([]);
  });

  test(`has at most ${MAX_LINES} lines`, () =>
    expect(
      files
        .filter(({ path }) => /\.(ts|tsx|mjs|css)$/.test(path) && !isTest(path))
        .flatMap(({ path, text }) => findLongFile(path, text)),
    ).toEqual([]));

  test('is finished and speaks of the project alone', () =>
    expect(files.flatMap(({ path, text }) => findLeftovers(path, text))).toEqual([]));
});

function textsOf(folder: string) {
  return readdirSync(new URL(`../${folder}`, import.meta.url), { recursive: true, encoding: 'utf8' })
    .filter((path) => /\.(ts|tsx|mjs|css|json|md|svg)$/.test(path))
    .map((path) => `${folder}/${path.replaceAll('\\', '/')}`)
    .map((path) => ({ path, text: read(path) }));
}

function read(path: string): string {
  try {
    return readFileSync(new URL(`../${path}`, import.meta.url), 'utf8');
  } catch {
    return '';
  }
}
