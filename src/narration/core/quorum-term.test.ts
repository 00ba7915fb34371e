import { expect, test } from 'vitest';
import { describeEvent } from '#history/describe/event-row.ts';
import { advance, createHistory, eventsFrom, issueCommand } from '#history/index.ts';
import { crash, elect, manualRun, playSteps, replicate, transcriptOf, tryStep, WRITE } from '#history/testing/steps.ts';
import { defaultRun } from '#sim/index.ts';
import { SECOND } from '#sim/util/time.ts';
import { outcomeLabel } from '../outcomes/wording.ts';

const CASES = [
  { term: 'quorum', disabledRules: ['needsEveryone'], crashed: [3] },
  { term: 'majority', disabledRules: [], crashed: [2, 3] },
] as const;

test.each(CASES)('an election and a read lack a $term', ({ term, disabledRules, crashed }) => {
  const [run, crashes] = [manualRun(3, { disabledRules }), crashed.map((id) => crash(id))];
  expect(tryStep(playSteps(run, crashes), elect(1))).toBe(`S1 can’t win, because it can’t reach a ${term}.`);
  const read = { name: 'read', args: { target: 1 } } as const;
  const branches = playSteps(run, [elect(1), WRITE, replicate(), ...crashes, read]);
  expect(transcriptOf(branches).at(-1)).toContain(`waits until a ${term} confirms`);
});

test.each(CASES)('a leader steps down for lack of a $term', ({ term, disabledRules, crashed }) => {
  const run = defaultRun(1, 3);
  const history = createHistory({ ...run, options: { ...run.options, checkQuorum: true, disabledRules } });
  advance(history, SECOND);
  const followers = history.world.nodes.filter(({ server }) => server.volatile.role.name !== 'leader');
  for (const { id } of followers.slice(0, crashed.length)) issueCommand(history, 'crash', { server: id });
  advance(history, 2 * SECOND);
  const outcomes = [...eventsFrom(history, 0)].flatMap((event) => describeEvent(event, []).outcomes);
  expect(outcomes.map((outcome) => outcomeLabel(outcome, 1))).toContain(`Stepped down: no ${term}`);
});
