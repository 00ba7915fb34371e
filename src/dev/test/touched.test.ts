import { expect, test } from 'vitest';
import { touchedBy } from './touched.mjs';

const texts: Record<string, string> = {
  'README.md': '',
  'package.json': '',
  'e2e/extended/layout/themes.spec.ts': '',
  'e2e/support/cluster.ts': '',
  'src/raft/core/log.ts': '',
  'src/raft/core/log.test.ts': '',
  'src/raft/README.md': '',
  'src/lessons/first.ts': "import run from './first.json?raw';",
  'src/lessons/first.json': '',
  'src/content/lessons/lessons.test.ts': '',
  'src/views/a.module.css': '',
  'src/views/a.tsx': "import styles from './a.module.css';",
};
const touched = (...changed: string[]) => touchedBy(changed, Object.keys(texts), (path) => texts[path]!);
const house = 'src/dev/architecture/architecture.test.ts';

test('a module touches its tests and the page', () =>
  expect(touched('src/raft/core/log.ts')).toEqual({
    everything: false,
    sources: ['src/raft/core/log.ts', house],
    page: true,
    specs: [],
  }));

test('a test touches itself alone, in the browser too', () => {
  expect(touched('src/raft/core/log.test.ts')).toMatchObject({
    sources: ['src/raft/core/log.test.ts', house],
    page: false,
  });
  expect(touched('e2e/extended/layout/themes.spec.ts')).toMatchObject({
    sources: [house],
    page: false,
    specs: ['e2e/extended/layout/themes.spec.ts'],
  });
});

test('what is no module touches whoever names it, and the tests of its room', () => {
  expect(touched('src/lessons/first.json').sources).toEqual([
    'src/content/lessons/lessons.test.ts',
    'src/lessons/first.ts',
    house,
  ]);
  expect(touched('src/views/a.module.css')).toMatchObject({ sources: ['src/views/a.tsx', house], page: true });
});

test('a module that is gone touches whoever still names it', () =>
  expect(touched('src/raft/gone.ts').sources).toEqual(['src/raft/core/log.test.ts', house]));

test('documents touch no page, helpers of the browser tests all of them, packages everything', () => {
  expect(touched('README.md', 'src/raft/README.md')).toMatchObject({ everything: false, page: false });
  expect(touched('e2e/support/cluster.ts').page).toBe(true);
  expect(touched('package.json').everything).toBe(true);
});
