import { describe, expect, test } from 'vitest';
import { EXCLUDED_KEYS, IS_WORK } from '#ui/store/storage/keys.ts';
import { findMismatchedClasses } from './css-classes.ts';
import { isTestFile } from './imports.ts';
import {
  findColorLiterals,
  findLeftovers,
  findNondeterminism,
  findStyleColors,
  mayDefineColors,
} from './source-rules.ts';
import { parseSource } from './testing/parse-source.ts';
import { textFiles } from './testing/repository.ts';

describe('the source tree', () => {
  const codeFiles = textFiles.filter(({ path }) => /\.(tsx?|mjs|css)$/.test(path));
  const styleSheets = codeFiles.filter(({ path }) => path.endsWith('.css'));
  const selectors = styleSheets.flatMap(({ text }) => text.replaceAll(/\/\*.*?\*\//gs, '').match(/[^{}]+\{/g) ?? []);

  test('has no colors in style sheets outside design and ui/kit', () => {
    expect(
      styleSheets.filter(({ path }) => !mayDefineColors(path)).flatMap(({ path, text }) => findStyleColors(path, text)),
    ).toEqual([]);
  });

  test('has no :empty inside :has(), which WebKit does not match again when the content changes', () =>
    expect(styleSheets.filter(({ text }) => /:has\([^{]*:empty/.test(text)).map(({ path }) => path)).toEqual([]));

  // After any change inside an element that some :has() tests, Chromium would restyle every descendant with that tag.
  test('selects no common tag as a descendant of a :has()', () => {
    const pattern = /:has\([^{]*\)\s[^{,+]*(?<![\w.'-])(b|span|button|div|li|\*)[,)\s][^{]*\{/;
    expect(selectors.filter((selector) => pattern.test(selector))).toEqual([]);
    expect(
      ['.a:has(.b) > span {', '.a:has(.b) :is(b, i) {', '.a:has(span) .b {'].map((rule) => pattern.test(rule)),
    ).toEqual([true, true, false]);
  });

  // Chromium tries such a selector on every element. From then on, a new message or entry restyles all its siblings.
  test('has no :nth-child() without a tag or class, and no ~ *', () => {
    const pattern = /((?<!:has\(>|[,\s]) |(^|\n) *)\*?(:(is|where|not)\()*:nth-|~ \*/;
    expect(selectors.filter((selector) => pattern.test(selector))).toEqual([]);
    const slow = ['.a > :nth-child(2) {', '.a *:nth-child(2) {', '.a :not(:nth-child(2)) {', '.a ~ * {'];
    expect([...slow, '.a > li:nth-child(2) {', '.a ~ p {'].filter((rule) => pattern.test(rule))).toEqual(slow);
  });

  // Otherwise, forced-colors mode draws a backplate behind the text, in the text's own color.
  test('turns off forced colors for text in the background color', () => {
    const unreadableRules = styleSheets.flatMap(({ path, text }) => {
      const rules = Array.from(text.matchAll(/([^{}\n]+)\{([^{}]*)\}/g), ([, selector, body]) => [selector!, body!]);
      const isExempt = (selector: string) =>
        rules.some(([other, body]) => other!.trim() === selector.trim() && body!.includes('forced-color-adjust: none'));
      return rules
        .filter(([, body]) => /\scolor: var\(--(surface|paper)\)/.test(body!) && body!.includes('background'))
        .filter(([selector]) => !isExempt(selector!))
        .map(([selector]) => `${path}: ${selector}`);
    });
    expect(unreadableRules).toEqual([]);
  });

  test('uses exactly the classes that its CSS modules define', () => {
    const scripts = codeFiles.filter(({ path }) => /\.tsx?$/.test(path) && !isTestFile(path));
    const modules = styleSheets.filter(({ path }) => path.endsWith('.module.css'));
    expect(modules).not.toEqual([]);
    expect(findMismatchedClasses(scripts, modules)).toEqual([]);
  });

  // The poll page scrolls as a whole, and has no frame.
  test('sizes the app by the safe area, not by the whole window', () => {
    const appSheets = styleSheets.filter(({ path }) => path.includes('/ui/') && !path.includes('/join/'));
    expect(appSheets).not.toEqual([]);
    const uses = appSheets.flatMap(({ path, text }) =>
      (text.match(/\b100[dsl]?v[hw]\b|safe-area-inset/g) ?? []).map((use) => `${path}: ${use}`),
    );
    expect(uses, 'use --safe-width, --safe-height or --safe-insets from tokens.css').toEqual([]);
  });

  // The compiler checks the keys that are written without their prefix.
  test('uses only the storage keys that ui/store/storage/keys.ts backs up or excludes', () => {
    const listedKeys = new Set<string>([...Object.keys(IS_WORK), ...EXCLUDED_KEYS]);
    const usedKeys = codeFiles
      .filter(({ path }) => path.includes('/ui/') && !isTestFile(path))
      .flatMap(({ text }) => text.match(/(?<=['`]raftarium\.|KEY_PREFIX\}|KEY_PREFIX \+ ')[\w.-]+/g) ?? []);
    expect(usedKeys).toContain('tourOffered');
    expect(usedKeys.filter((key) => !listedKeys.has(key))).toEqual([]);
  });

  // That path is percent-encoded, and on Windows it starts with a slash.
  test('takes no file’s path from the pathname of a URL', () => {
    const files = codeFiles.filter(({ text }) => /import\.meta\.url,?\s*\)\s*\.pathname/.test(text));
    expect(
      files.map(({ path }) => path),
      'use fileURLToPath',
    ).toEqual([]);
  });

  test('has no markers of unfinished work and no paths from a developer machine', () =>
    expect(textFiles.flatMap(({ path, text }) => findLeftovers(path, text))).toEqual([]));
});

describe('the determinism check', () => {
  const check = (text: string) => findNondeterminism('sim/a.ts', parseSource('sim/a.ts', text));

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
  ])('rejects %s', (text) => expect(check(text)).toHaveLength(1));

  test.each(['Math.floor(2 ** 32 * Math.max(a, Math.PI));', '// no Date, no Math.random', 'const t = a.performance;'])(
    'accepts %s',
    (text) => expect(check(text)).toEqual([]),
  );
});

describe('the color checks', () => {
  const check = (text: string) => findColorLiterals('A.tsx', parseSource('A.tsx', text));

  test.each([
    `const c = '#10202b';`,
    'const c = `1px solid #fff ${x}`;',
    `const c = 'rgb(0 0 0)';`,
    `const c = 'hsla(1, 2%, 3%)';`,
    '<path fill="red" />',
    '<path stroke="#123456" />',
  ])('reject %s', (text) => expect(check(text)).toHaveLength(1));

  test.each([
    `'#figure-8'`,
    `'url(#abc)'`,
    '<path fill="none" stroke="var(--ink)" />',
    '/* #fff */',
    '<a href="#x" />',
  ])('accept %s', (text) => expect(check(text)).toEqual([]));

  test('find colors in a style sheet, but not in an id or a comment', () => {
    expect(findStyleColors('a.css', '#abc { /* #fff */ color: var(--ink); }')).toEqual([]);
    expect(findStyleColors('a.css', '.a { color: #fff; border: 1px solid rgb(0 0 0 / 0.5) }')).toHaveLength(2);
  });
});

test('the leftover check finds markers of unfinished work and absolute paths', () => {
  expect(findLeftovers('a.ts', ['// FIX', 'ME later'].join(''))).toHaveLength(1);
  expect(findLeftovers('a.ts', ["open('", 'tmp', "a')"].join('/'))).toHaveLength(1);
  expect(findLeftovers('a.ts', "import './work/a.ts'; fixme")).toEqual([]);
});

test('the class check finds a class that is not defined and one that is not used', () => {
  const sheet = { path: 'src/a/A.module.css', text: '/* .old */ .box { margin: 0.5em } .title:hover {}' };
  const source = (text: string) => [{ path: 'src/a/A.tsx', text: `import styles from './A.module.css'; ${text}` }];
  expect(findMismatchedClasses(source('styles.box; styles.title;'), [sheet])).toEqual([]);
  expect(findMismatchedClasses(source('styles.box; styles.titel;'), [sheet])).toHaveLength(2);
  expect(findMismatchedClasses(source('styles[kind]'), [sheet])).toEqual([]);
});
