import { expect, test } from 'vitest';
import { FIGURE_SETTINGS } from './figure-setting.ts';
import { writeScenario } from './file/writer.ts';
import { printStory } from './notation/printing/printer.ts';
import { problemsOf, scenarioOf } from './notation/testing/stories.ts';

test.each(FIGURE_SETTINGS)('“figure: %s” survives a conversion to JSON and back', (setting) => {
  const json = writeScenario(scenarioOf(`figure: ${setting}\nelect S1`));
  expect(JSON.parse(json)).toHaveProperty('figure', setting);
  expect(printStory(scenarioOf(json))).toContain(`figure: ${setting}\n`);
});

test('ignores case, commas and a comment', () =>
  expect(scenarioOf('Figure: Panels, row. # for the wiki').figure).toBe('panels row'));

test.each(['figure:', 'figure: panel', 'figure: film row', 'figure: panels: row'])('rejects “%s”', (line) =>
  expect(problemsOf(`elect S1\n${line}`)).toEqual([expect.stringMatching(/^2: After “figure:”, write/)]),
);

test('rejects a second line', () =>
  expect(problemsOf('figure: film\nfigure: pair')).toEqual(['2: “figure” is set twice.']));

test('“figure” is still free as a name and in captions', () => {
  const text = 'servers: figure b c\nfigure wins: figure: film\n| figure: pair\nfigure crashes';
  expect(problemsOf(text)).toEqual([]);
  expect(scenarioOf(text).figure).toBeUndefined();
});
