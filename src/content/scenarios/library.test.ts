/** The contract of the library: what is said of each scenario, and that it plays without a failure, as its golden file has it. */
import { describe, expect, test } from 'vitest';
import { advance, createHistory } from '../../history/index.ts';
import { stateHash } from '../../sim/index.ts';
import { runScenarioWithHistory } from '../../formats/scenario/runner/runner.ts';
import { generalSentences } from '../testing/general-statements.ts';
import { scenarioOf } from '../../formats/scenario/testing/scenarios.ts';
import { transcript } from '../../formats/scenario/testing/transcript.ts';
import { findLibraryScenario, SCENARIO_LIBRARY, SCENARIO_GROUPS } from './index.ts';

const sentencesOf = (text: string): string[] => text.split(/(?<=[.?:;])\s+/).filter((sentence) => sentence !== '');

describe.each(SCENARIO_LIBRARY)('$name', ({ name, number, group, text, claims }) => {
  const scenario = scenarioOf(text);
  const { result, history } = runScenarioWithHistory(scenario);

  test('every step is taken, and every expectation holds', () => {
    expect(result.failures).toEqual([]);
    expect(scenario.expect.length).toBeGreaterThan(0);
  });

  test('what it did is a run: played again, it is the same to the bit', () => {
    const again = createHistory(result.run);
    advance(again, result.end.now, { maxEvents: result.end.events });
    expect([again.world.events, again.world.now]).toEqual([result.end.events, result.end.now]);
    expect(stateHash(again.world)).toBe(stateHash(history.world));
  });

  test('golden transcript', async () => {
    const lines = [`${number}. ${scenario.title}`, '', transcript({ result, history }), ''];
    await expect(lines.join('\n')).toMatchFileSnapshot(`${group}/golden/${name}.txt`);
  });

  test('it says all that a card and a teacher need', () => {
    const { title, goal, misconception, correction, tasks, teacher, minutes, sections } = scenario;
    for (const text of [goal, correction, teacher]) expect(text).toMatch(/^[A-Z].*[.?]$/);
    expect(title).toMatch(/[^.]$/);
    expect(misconception).toMatch(/\.$/);
    expect(tasks.length).toBeGreaterThan(1);
    expect(minutes).toBeGreaterThanOrEqual(3);
    expect(minutes).toBeLessThanOrEqual(10);
    for (const section of sections) expect(section).toMatch(/^(diss\. )?§\d+(\.\d+)*$/);
    expect(sections.length).toBeGreaterThan(0);
    // In a list, what follows a section of the dissertation reads as one of the dissertation too.
    expect(sections.join()).not.toMatch(/diss.*,§/);
    expect(JSON.parse(text)).toHaveProperty('$schema');
  });

  test('it asks something, and every answer is given its reason', () => {
    const questions = scenario.steps.flatMap(({ question }) => question ?? []);
    expect(questions.length).toBeGreaterThan(0);
    for (const { answers } of questions) {
      expect(answers.filter(({ right }) => right)).toHaveLength(1);
      expect(answers.length).toBeGreaterThan(2);
      for (const { because } of answers) expect(because).toMatch(/\.$/);
    }
  });

  test('what it says of all runs of Raft names its claims', () => {
    if (claims === undefined) expect(generalSentences(JSON.parse(text))).toEqual([]);
  });

  test('its notes are complete sentences', () => {
    const sentences = scenario.steps.flatMap(({ note }) => sentencesOf(note));
    for (const sentence of sentences) expect(sentence).toMatch(/[.:]$/);
  });
});

describe('the list', () => {
  test('names are for links, and no two scenarios share a name or a title', () => {
    const names = SCENARIO_LIBRARY.map(({ name }) => name);
    expect(new Set(names).size).toBe(names.length);
    for (const name of names) expect(name).toMatch(/^[a-z]+(-[a-z0-9]+)*$/);
    const titles = SCENARIO_LIBRARY.map(({ text }) => scenarioOf(text).title);
    expect(new Set(titles).size).toBe(titles.length);
  });

  test('pack by pack, and no pack is empty', () => {
    const packs = SCENARIO_LIBRARY.map(({ group }) => group);
    expect(packs.filter((pack, i) => pack !== packs[i - 1])).toEqual(SCENARIO_GROUPS.map(({ id }) => id));
  });

  test('01 to 31 are all there', () => {
    const numbers = new Set(SCENARIO_LIBRARY.map(({ number }) => number));
    expect([...numbers].sort((a, b) => a - b)).toEqual(Array.from({ length: 31 }, (_, i) => i + 1));
  });

  test('what it does not have has no name', () => {
    expect(findLibraryScenario('figure-8')?.number).toBe(8);
    expect(findLibraryScenario('figure-9')).toBeUndefined();
  });
});
