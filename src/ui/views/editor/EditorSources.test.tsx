import { beforeEach, expect, test, vi } from 'vitest';
import { readScenario } from '../../../formats/scenario/index.ts';
import { actions } from '../../store/index.ts';
import { readScenarioFile } from './EditorSources.tsx';
import { SCENARIO_TEMPLATE } from './template.ts';

// The page has its worker read what is brought.
beforeEach(() => {
  vi.spyOn(actions, 'checkScenario').mockImplementation((text) => {
    const read = readScenario(text);
    return Promise.resolve(read.ok ? [] : read.problems);
  });
});

test('a scenario is taken', async () => {
  expect(await readScenarioFile(new File([SCENARIO_TEMPLATE], 'a.json'))).toEqual({
    kind: 'scenario',
    name: 'a.json',
    text: SCENARIO_TEMPLATE,
  });
});

test('UTF-16 is taken, as Windows saves it', async () => {
  const bytes = Uint16Array.from(`\uFEFF${SCENARIO_TEMPLATE}`, (character) => character.charCodeAt(0));
  expect(await readScenarioFile(new File([bytes], 'a.json'))).toMatchObject({
    kind: 'scenario',
    text: SCENARIO_TEMPLATE,
  });
});

test('of another text the first problem is told, with its line', async () => {
  const brought = await readScenarioFile(new File(['{\n  "raftarium": 1,\n  "title": 5,\n  "steps": []\n}'], 'b.json'));
  expect(brought).toMatchObject({ kind: 'wrong', line: '"title": 5,', first: { line: 3, path: 'title' } });
});

test.each([
  ['a picture', new Uint8Array([0x89, 0x50, 0x4e, 0x47, 0xff, 0xfe]), /could not be read as text/],
  ['another encoding', new Uint8Array([0x7b, 0x0a, 0x22, 0xfc, 0x22]), /Line 2, column 2: .* UTF-8/],
  ['zeros', new Uint8Array(8), /could not be read as text/],
  ['too much', 'x'.repeat(1_000_001), /larger than the 1 MB limit/],
  ['far too much', new Uint8Array(5_000_000), /larger than the 1 MB limit/],
])('%s is a sentence', async (_, content, sentence) => {
  const brought = await readScenarioFile(new File([content], 'c.json'));
  expect(brought).toMatchObject({ kind: 'unreadable', sentence: expect.stringMatching(sentence) as string });
});
