import { beforeEach, expect, test, vi } from 'vitest';
import { readScenario } from '../../../formats/scenario/index.ts';
import { actions } from '../../store/index.ts';
import { readScenarioFile } from './EditorSources.tsx';
import { SCENARIO_TEMPLATE } from './template.ts';

// The real action validates files in the worker, which these tests don't start.
beforeEach(() => {
  vi.spyOn(actions, 'checkScenario').mockImplementation((text) => {
    const result = readScenario(text);
    return Promise.resolve(result.ok ? [] : result.problems);
  });
});

test('accepts a valid scenario file', async () => {
  expect(await readScenarioFile(new File([SCENARIO_TEMPLATE], 'a.json'))).toEqual({
    kind: 'scenario',
    name: 'a.json',
    text: SCENARIO_TEMPLATE,
  });
});

test('accepts UTF-16 files, as saved by Windows', async () => {
  const bytes = Uint16Array.from(`\uFEFF${SCENARIO_TEMPLATE}`, (character) => character.charCodeAt(0));
  expect(await readScenarioFile(new File([bytes], 'a.json'))).toMatchObject({
    kind: 'scenario',
    text: SCENARIO_TEMPLATE,
  });
});

test('reports the first problem of an invalid scenario, with its line', async () => {
  const imported = await readScenarioFile(
    new File(['{\n  "raftarium": 1,\n  "title": 5,\n  "steps": []\n}'], 'b.json'),
  );
  expect(imported).toMatchObject({
    kind: 'invalid',
    lineText: '"title": 5,',
    firstProblem: { line: 3, path: 'title' },
  });
});

test.each([
  ['an image', new Uint8Array([0x89, 0x50, 0x4e, 0x47, 0xff, 0xfe]), /could not be read as text/],
  ['a Latin-1 file', new Uint8Array([0x7b, 0x0a, 0x22, 0xfc, 0x22]), /Line 2, column 2: .* UTF-8/],
  ['a file of zero bytes', new Uint8Array(8), /could not be read as text/],
  ['a file just over the size limit', 'x'.repeat(1_000_001), /larger than the 1 MB limit/],
  ['a file far over the size limit', new Uint8Array(5_000_000), /larger than the 1 MB limit/],
])('explains why it cannot read %s', async (_, content, message) => {
  const imported = await readScenarioFile(new File([content], 'c.json'));
  expect(imported).toMatchObject({ kind: 'unreadable', message: expect.stringMatching(message) as string });
});
