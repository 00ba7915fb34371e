import { describe, expect, test } from 'vitest';
import { writeScenario } from '../../file/writer.ts';
import { runScenario, runScenarioWithHistory } from '../../runner/runner.ts';
import { readBeginning } from '../beginning.ts';
import { findHints } from '../hints/hints.ts';
import { findLoss } from '../printing/losses.ts';
import { printStory } from '../printing/printer.ts';
import { readScenario } from '../read.ts';
import { scenarioOf } from '../testing/stories.ts';
import { updateStory } from '../printing/update.ts';

function problemsOf(text: string): readonly string[] {
  const read = readScenario(text);
  return read.ok ? [] : read.problems.map(({ line, problem }) => `${line}: ${problem}`);
}

const STORY = `title: A story
show: C1, y
servers: A B C

elect A
write y=1
replicate: A commits y=1.
begin
crash A
show: logs, entry 2
elect B: B takes over.

ending
replicate
show: no-ops

ending
write z=1
show: z
`;

describe('show', () => {
  test.each([
    ['c1 and X-ray', undefined],
    ['c 2, x and Commit Index', ['C2', 'x', 'commitIndex']],
    ['log, no op, reply, pre-votes, append entries.', ['logs', 'no-ops', 'replies', 'PreVote', 'AppendEntries']],
    ['match indexes commit, index', undefined],
    ['match indexes # and more', ['matchIndex']],
    ['entries 2 to 4 and 7, x = 1, x+1', ['entry 2', 'entry 3', 'entry 4', 'entry 7', 'x=1', 'x+1']],
    ['logs, logs', ['logs']],
    ['X', undefined],
    ['C99', undefined],
    ['entries 1-999999', undefined],
  ])('reads “%s” as %j', (names, expected) => {
    const read = readScenario(`show: ${names}\nelect S1`);
    expect(read.ok ? read.scenario.show : undefined).toEqual(expected);
  });

  test('prefers a key to a topic with another spelling', () => {
    expect(scenarioOf('show: Lease\nelect S1\nwrite "Lease"=1').show).toEqual(['Lease']);
  });

  test('offers the known names for an unknown one, on its own line', () => {
    const [problem] = problemsOf('elect S1\nwrite y=1\nshow: y\nshow: comitIndex');
    expect(problem).toMatch(/^4: “show” doesn’t know “comitIndex”\. Did you mean “commitIndex”\? Expected a client/);
    expect(problem).toMatch(/a key \(x or y\).*logs.*rejections\.$/);
  });

  test('keeps playing the lines before an error, although it names a key after that error', () => {
    expect(readBeginning('show: y\nelect S1\nnonsense\nwrite y=1').scenario?.steps).toHaveLength(1);
  });
});

test.each([
  ['show:', /^1: After “show:”, name/],
  ['elect S1\nshow logs', /^2: Put a colon/],
  ['elect S1\nending\nshow: logs\ncrash S1', /^3: In an ending/],
  ['elect S1\nbegin\ncrash S1\nbegin', /^4: A story can have only one/],
  ['elect S1\nending\ncrash S1\nbegin', /^4: “begin” must come before the first ending/],
  ['begin\nstart S1 as leader in term 1', /^2: “start” must come before “begin”/],
])('rejects %j', (text, problem) => {
  expect(problemsOf(text)).toEqual([expect.stringMatching(problem)]);
});

test('leaves both words free for names, titles and captions', () => {
  const scenario = scenarioOf(
    'title: begin\nservers: show begin C\nelect begin: begin now\n| show: this\n| begin\nshow crashes: show: down\nbegin crashes',
  );
  expect(scenario.steps.map(({ note }) => note)).toEqual(['begin now\nshow: this\nbegin', 'show: down', '']);
  expect(runScenario(scenario).figureContent).toBeUndefined();
});

test('notes a question that cuts the set-up short, but not one at its end', () => {
  const hintsOf = (steps: string): readonly string[] => {
    const text = `elect S1\nquestion: Who leads?\nright: S1\nwrong: S2\n${steps}`;
    const scenario = scenarioOf(text);
    return findHints(text, scenario, [runScenarioWithHistory(scenario)]).map(({ problem }) => problem);
  };
  expect(hintsOf('write\nbegin')).toEqual([expect.stringContaining('the set-up ends here')]);
  expect(hintsOf('begin\nwrite')).toEqual([]);
});

test('both lines survive JSON and printing, and their loss would be found', () => {
  const scenario = scenarioOf(STORY);
  expect(printStory(scenarioOf(writeScenario(scenario)))).toBe(STORY);
  expect(runScenario(scenario).figureContent).toEqual({
    show: ['C1', 'y'],
    marks: [
      { stepId: 4, show: ['logs', 'entry 2'] },
      { stepId: 6, show: ['no-ops'] },
    ],
    setupStepIds: [1, 2, 3],
  });
  for (const line of ['begin\n', 'show: z\n', 'show: C1, y\n'])
    expect(findLoss(scenario, STORY.replace(line, ''))).toBe('Its “show” or “begin” would change.');
});

test('an edit of another step keeps both lines as they were typed', () => {
  const typed = 'Show: c1 and Log\nelect S1\nBegin.\nwrite x=1\nshow: Commit Index\n';
  const edited = scenarioOf(`${printStory(scenarioOf(typed))}crash S2`);
  expect(updateStory(typed, edited)).toBe(`${typed}crash S2\n`);
});
