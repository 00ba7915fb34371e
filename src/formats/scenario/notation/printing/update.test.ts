import { expect, test } from 'vitest';
import { sampledCaseCount } from '#dev/testing/cases.ts';
import { createBranches, shownHistory } from '#history/branches/branch.ts';
import { seek } from '#history/record/navigation.ts';
import { deleteStep } from '#history/steps/edit.ts';
import { listStepRows } from '#history/steps/rows.ts';
import { randomStep } from '#history/testing/random-steps.ts';
import { tryStep } from '#history/testing/steps.ts';
import { stateHash } from '#sim/index.ts';
import { createRandomSource, pickRandom } from '#sim/random-runs/random-source.ts';
import { runScenarioWithHistory } from '../../runner/runner.ts';
import { EXAMPLE_STORIES, hashesOf, recordSteps, scenarioOf } from '../testing/stories.ts';
import { readScenario } from '../read.ts';
import { updateStory } from './update.ts';

const TYPED = `Servers: A, B and C

# The election
1. A becomes leader: It wins.
check A is leader
2. B and C time out   # both
3. kill A
`;
const PLAIN = 'servers: A B C\nelect A: It wins.\ntime out B\ntime out C\ncrash A';
/** The typed text after the run has become that of `PLAIN` with one change. */
const afterChange = (before: string, after: string, typed = TYPED) =>
  updateStory(typed, scenarioOf(PLAIN.replace(before, after)));

test.each([
  ['nothing', '', '', '', ''],
  [
    'a step after the checks of the one before',
    'time out B',
    'write x=1\ntime out B',
    'leader\n2.',
    'leader\nwrite x=1\n2.',
  ],
  ['a step at the end', 'crash A', 'crash A\nheal', 'kill A\n', 'kill A\nheal\n'],
  ['a step at the start', 'elect', 'cut from B to C\nelect', '# The', 'cut from B to C\n# The'],
  [
    'a step within a line',
    'time out C',
    'run\ntime out C',
    '2. B and C time out   # both',
    'time out B\nrun\ntime out C',
  ],
  ['a deleted step', '\ncrash A', '', '3. kill A\n', ''],
  ['a caption', 'crash A', 'crash A: It is gone.', 'kill A', 'kill A: It is gone.'],
  ['a removed caption', ': It wins.', '', ': It wins.', ''],
  [
    'a question',
    'crash A',
    'crash A\nquestion: Q?\nright: R\nwrong: W',
    'kill A',
    'kill A\nquestion: Q?\n  right: R\n  wrong: W',
  ],
  ['the title', 'servers', 'title: T\nservers', 'Servers', 'title: T\nServers'],
  ['an option', 'B C\n', 'B C\noptions: preVote\n', 'and C\n', 'and C\noptions: preVote\n'],
])('changes only %s', { tags: ['slow'] }, (_, before, after, typedBefore, typedAfter) =>
  expect(afterChange(before, after)).toBe(TYPED.replace(typedBefore, typedAfter)),
);

test('when the first of two equal steps is replaced, the second keeps its comment', () => {
  const start = 'servers: A B C\nelect A\n';
  const typed = `${start}time out B # first\ntime out B # second`;
  expect(updateStory(typed, scenarioOf(`${start}time out C\ntime out B`))).toBe(
    `${start}time out C\ntime out B # second`,
  );
});

test('keeps the lines from the first rejected one on', () =>
  expect(afterChange('crash A', 'crash A\nheal', `${TYPED}resta\nrun`)).toBe(`${TYPED}heal\nresta\nrun`));

test('spells out a later write whose value would change', () =>
  expect(updateStory('elect S1\nrun\nwrite', scenarioOf('elect S1\nwrite x=2\nrun\nwrite x=1'))).toBe(
    'elect S1\nwrite x=2\nrun\nwrite x=1',
  ));

test('keeps a starting leader, unless one of its steps changes', () => {
  const typed = 'servers: 3\nstart S1 as leader in term 2\n';
  const expanded = 'servers: 3\nstart S1 S2 S3 in term 1\nelect S1\nreplicate\nreplicate';
  expect(updateStory(typed, scenarioOf(`${expanded}\nheal`))).toBe(`${typed}heal\n`);
  expect(updateStory(typed, scenarioOf(expanded.replace('\nreplicate', '')))).toBe(
    'servers: 3\nstart S1 in term 1\nstart S2 in term 1\nstart S3 in term 1\nelect S1\nreplicate\n',
  );
});

test('changes the ending that the run is in', () => {
  const typed = 'elect S1\n\nending\ncrash S1\n\nending\ncrash S2\n';
  expect(updateStory(typed, scenarioOf('elect S1\ncrash S2\nrun'))).toBe(`${typed}run\n`);
  expect(updateStory(typed, scenarioOf('elect S1\ncrash S1\nrun'))).toBe(
    typed.replace('crash S1\n', 'crash S1\nrun\n'),
  );
});

test.each(Object.entries(EXAMPLE_STORIES))(
  'after random edits, %s plays to the state of its run',
  { tags: ['slow'] },
  (name, example) => {
    for (let seed = 0; seed < sampledCaseCount(12); seed++) {
      const random = createRandomSource(seed);
      const { serverNames } = scenarioOf(example);
      const branches = createBranches(runScenarioWithHistory(scenarioOf(example)).history);
      let text = example;
      for (let edit = 0; edit < 5; edit++) {
        const row = pickRandom(
          listStepRows(shownHistory(branches)).filter(({ isSkipped }) => !isSkipped),
          random,
        );
        if (row === undefined) break;
        seek(shownHistory(branches), row.end);
        if (random(3) === 0) deleteStep(branches, row.id!, false);
        else tryStep(branches, randomStep(shownHistory(branches).world, random));
        const history = shownHistory(branches);

        text = updateStory(text, { ...recordSteps(history), ...(serverNames && { serverNames }) })!;
        // A deleted `add` leaves lines about a server that doesn't exist.
        if (!readScenario(text).ok) break;
        expect(hashesOf(text), `${name} ${seed}\n${text}`).toContain(stateHash(history.end).toString(16));
      }
    }
  },
);

test.each([
  ['isolate S1\nreconnect S1\nrun', 'heal\nrun', 'heal\nrun'],
  ['add D\ncheck D is voter\nrun', 'run', '# check D is voter\nrun'],
])('without its first step, %j can still be read', (typed, run, updated) =>
  expect(updateStory(typed, scenarioOf(run))).toBe(updated),
);

test('a line about a server that is no longer added stays as it is, and nothing is written twice', () => {
  const whole = scenarioOf('add S6\nrun\npromote S6\nheal');
  const run = { ...whole, steps: whole.steps.slice(1) };
  const updated = updateStory('add S6\nrun\nPromote S6.\nheal', run)!;
  expect([updated, updateStory(updated, run)]).toEqual(['run\nPromote S6.\nheal', updated]);
});

test('a new caption keeps the comment of its line', () =>
  expect(updateStory('elect S1 # first', scenarioOf('elect S1: It wins.'))).toBe('# first\nelect S1: It wins.'));

test('a changed question that answers itself has its label once', () => {
  const typed = 'elect S1\nquestion: Q?\n  right: R\n  wrong: W\n  until: question-1\nlabel: question-1';
  expect(updateStory(typed, scenarioOf(typed.replace('Q?', 'Who?')))).toBe(typed.replace('Q?', 'Who?'));
});
