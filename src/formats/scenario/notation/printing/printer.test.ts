import { expect, test } from 'vitest';
import { sampleOf } from '#dev/testing/cases.ts';
import { shownHistory } from '#history/branches/branch.ts';
import { playRandomSteps } from '#history/testing/random-steps.ts';
import { stateHash } from '#sim/index.ts';
import { EXPECTATIONS } from '../../expectations/index.ts';
import { STEP_BY_STEP_KINDS } from '../../file/step-kinds.ts';
import { manualPage } from '../../file/testing/examples.ts';
import { writeScenario } from '../../file/writer.ts';
import { printStory } from './printer.ts';
import { STEP_PHRASES } from '../lines/step-phrases.ts';
import { EXAMPLE_STORIES, hashesOf, recordSteps, scenarioOf } from '../testing/stories.ts';

const fromJson = (fields: object) =>
  scenarioOf(JSON.stringify({ raftarium: 1, title: 'T', cluster: { clock: 'steps' }, steps: [], ...fields }));

test('every step has a phrase, whose example is how it is printed', () => {
  expect(
    STEP_BY_STEP_KINDS.map(({ id }) => id).filter((id) => !STEP_PHRASES.some(({ meaning }) => meaning === id)),
  ).toEqual([]);
  for (const { meaning, example } of STEP_PHRASES.filter(
    ({ meaning }) => meaning !== 'reconnect' && meaning !== 'sendBatch',
  )) {
    const scenario = scenarioOf(example);
    expect(scenario.steps[0]!.action!.verb).toBe(meaning);
    expect(printStory(scenario)).toBe(
      `servers: 5\n\n${example.replace(/^replace S3$/, 'replace S3 with S6').replace('retry C1', 'retry')}\n`,
    );
  }
});

test.each(Object.entries(EXAMPLE_STORIES))(
  '%s keeps its results as JSON, and printed from that',
  { tags: ['slow'] },
  (_, text) => {
    const json = writeScenario(scenarioOf(text));
    const again = printStory(scenarioOf(json));
    expect([hashesOf(json), hashesOf(again)]).toEqual([hashesOf(text), hashesOf(text)]);
    expect(again).toBe(printStory(scenarioOf(text)));
  },
);

test.each(EXPECTATIONS.map(({ id }) => id))('the expectation %s reads back', (name) => {
  // A row of the manual has one example, and names the expectations that have the same form.
  const rows = [...manualPage.matchAll(/^\| `\{ "(\w+)": (.*?) \}` \|(.*)/gm)];
  const [, , value] =
    rows.find(([, key]) => key === name) ?? rows.findLast(([, , , meaning]) => meaning!.includes(`\`${name}\``))!;
  const scenario = fromJson({ names: ['0', '1', '2', '3', '4'], expect: { [name]: JSON.parse(value!) } });
  expect(scenarioOf(printStory(scenario)).expect).toEqual(scenario.expect);
});

test.each([
  'a.',
  'a b',
  'x+1',
  '"',
  'a\\"b',
  '#1',
  'a:',
  ':',
  'at',
  'the',
  '->',
  '(1)',
  'it’s',
  '1,2',
  '`a`',
  'none',
  '中文。',
])('the value %j reads back', (value) => {
  const scenario = fromJson({
    steps: [{ do: 'write', key: 'to', value, note: 'N.' }],
    expect: { value: { to: value }, lastRead: value },
  });
  expect(scenarioOf(printStory(scenario))).toEqual(scenario);
});

test('captions, questions and the other texts read back', () => {
  const ask = {
    question: 'Who: S1?',
    answers: [{ text: 'S1', right: true, because: 'One.\n\nTwo.' }, { text: '# S2' }],
    until: 'last',
  };
  const scenario = fromJson({
    goal: 'G',
    teacher: 'T\n- item',
    tasks: ['One', 'Two'],
    sections: ['§5.2'],
    minutes: 3,
    shows: 'logs',
    panels: 'automatic',
    steps: [
      { note: 'Before.' },
      { do: 'elect', server: 'S1', note: 'with S2', ask, headline: 'H', focus: 'votes' },
      { do: 'write', panel: true },
      { do: 'write', panel: false },
      { do: 'replicate', note: 'First.\nSecond.', focus: { views: ['logs'], servers: 'S1 S2' }, label: 'last' },
      { note: 'After.' },
    ],
  });
  expect(scenarioOf(printStory(scenario))).toEqual(scenario);
});

test.each(sampleOf([0, 1, 2, 3]))(
  'random runs print as text that plays to the same state: batch %i',
  { tags: ['slow'] },
  (batch) => {
    const NAMES = [undefined, ['A'], ['0'], ['node 1'], ['S0'], ['x']];
    for (let seed = batch * 50; seed < batch * 50 + 50; seed++) {
      const history = shownHistory(playRandomSteps(seed, 40));
      const serverNames = NAMES[seed % NAMES.length];
      const text = printStory({ ...recordSteps(history), ...(serverNames && { serverNames }) });
      expect(hashesOf(text), text).toEqual([stateHash(history.end).toString(16)]);
      expect(printStory(scenarioOf(text))).toBe(text);
      expect(text).not.toMatch(/^do /m);
    }
  },
);
