import { describe, expect, test } from 'vitest';
import type { StoryStep } from '../../../formats/scenario/index.ts';
import type { BranchInfo } from '../../../history/index.ts';
import { defaultRun, type RunCommand } from '../../../sim/index.ts';
import { initialState, type State } from '../state.ts';
import {
  getRootBranch,
  hasLeftScenario,
  isStepOnBranch,
  countUserCommands,
  findDivergence,
  getCurrentStep,
  countSharedEvents,
  getScenarioBranch,
} from './story.ts';

const step = (step: number, events: number, now: number): StoryStep => ({
  index: step,
  moment: { events, now },
  note: `step ${step}`,
  question: null,
});
const branch = (id: number, parent: number, events: number): BranchInfo => ({
  id,
  name: '',
  parent,
  fork: { events, now: events * 10 },
  firstCommand: null,
  end: { events: 100, now: 1000 },
  leader: null,
});
const crash = (at: number, server: number): RunCommand => ({ at, after: 0, name: 'crash', args: { server } });
const setRule = (at: number): RunCommand => ({ at, after: 0, name: 'setRule', args: { rule: 'x', state: 'on' } });

const story = [step(0, 0, 0), step(2, 5, 50), step(3, 5, 80), step(4, 9, 90)];
const acts = [crash(40, 1), crash(85, 2)];

/** At a moment of a line in which this is done. */
function at(events: number, clock: number, commands = acts, changes: Partial<State> = {}): State {
  const scenario = { name: '', title: '', text: '', story, acts };
  return { ...initialState, scenario, run: { ...defaultRun(1), commands }, events, clock, ...changes };
}

describe('the present step', () => {
  test('is the last at or before the present', () => {
    expect(getCurrentStep(at(0, 0))).toBe(0);
    expect(getCurrentStep(at(7, 85))).toBe(2);
    expect(getCurrentStep(at(20, 200))).toBe(3);
  });

  test('two steps after the same events are told apart by their time', () => {
    expect(getCurrentStep(at(5, 60))).toBe(1);
    expect(getCurrentStep(at(5, 80))).toBe(2);
  });

  test('there is none before the first, nor without a scenario', () => {
    const scenario = { name: '', title: '', text: '', story: story.slice(1), acts };
    expect(getCurrentStep(at(4, 45, acts, { scenario }))).toBe(-1);
    expect(getCurrentStep(at(4, 45, acts, { scenario: null }))).toBe(-1);
  });
});

describe('what the scenario tells', () => {
  test('goes on where the acts are the same, whichever rules are switched', () => {
    const replayed = [setRule(0), ...acts.map((act) => ({ ...act, after: act.after + 1, args: { ...act.args } }))];
    const branches = [branch(1, 0, 0), branch(2, 1, 0)];
    // Its events have other numbers there.
    const there = at(6, 50, replayed, { branches, branch: 2 });
    expect(getCurrentStep(there)).toBe(1);
    expect(story.map((one) => isStepOnBranch(there, one))).toEqual([true, true, true, true]);
    expect(hasLeftScenario(at(11, 95, replayed, { branches, branch: 2 }))).toBe(false);
  });

  test('ends with an act of the reader', () => {
    const own = [crash(40, 1), crash(60, 3)];
    const branches = [branch(1, 0, 0), branch(2, 1, 5)];
    const there = (events: number, clock: number, takenNow = 0) =>
      at(events, clock, own, { branches, branch: 2, takenNow });
    expect(story.map((one) => isStepOnBranch(there(20, 200), one))).toEqual([true, true, false, false]);
    expect([hasLeftScenario(there(5, 60)), hasLeftScenario(there(6, 60, 1)), hasLeftScenario(there(20, 200))]).toEqual([
      false,
      true,
      true,
    ]);
    expect(getCurrentStep(there(20, 200))).toBe(1);
  });

  test('ends where an act of it is missing', () => {
    const without = [crash(40, 1)];
    expect(story.map((one) => isStepOnBranch(at(20, 200, without), one))).toEqual([true, true, true, false]);
    expect([hasLeftScenario(at(5, 80, without)), hasLeftScenario(at(5, 85, without))]).toEqual([false, true]);
  });

  test('is all told by whoever acts after its end', () => {
    const more = at(20, 200, [...acts, crash(150, 3)]);
    expect([hasLeftScenario(more), getCurrentStep(more)]).toEqual([false, 3]);
  });

  test('parts at the first act that differs', () => {
    expect(findDivergence(acts, acts)).toEqual({ told: undefined, done: undefined });
    expect(findDivergence(acts, [crash(40, 1), crash(85, 3)])).toEqual({ told: acts[1], done: crash(85, 3) });
    expect(findDivergence([], [setRule(3)])).toEqual({ told: undefined, done: undefined });
  });
});

test('what the scenario did is no act of the reader, the switch of a rule is', () => {
  expect(countUserCommands(acts, acts)).toBe(0);
  expect(countUserCommands(acts, [setRule(0), ...acts, crash(99, 3)])).toBe(2);
  expect(countUserCommands([], acts)).toBe(2);
});

describe('branches', () => {
  const branches = [branch(1, 0, 0), branch(2, 1, 30), branch(3, 2, 40), branch(4, 2, 20)];

  test('have the same events until they, or those they come from, part from the first', () => {
    expect([1, 2, 3, 4].map((shown) => countSharedEvents(branches, shown))).toEqual([Infinity, 30, 30, 20]);
    expect(countSharedEvents([], 1)).toBe(Infinity);
  });

  test('have the same events as any other one until either of them parts', () => {
    const other = (told: number) => [1, 2, 3, 4].map((shown) => countSharedEvents(branches, shown, told));
    expect(other(2)).toEqual([30, Infinity, 40, 20]);
    expect(other(4)).toEqual([20, 20, 20, Infinity]);
  });

  test('a scenario tells the one that it was written in, as long as that is there', () => {
    const told = (branch: number) =>
      getScenarioBranch({ branches, branch: 3, scenario: { name: '', title: '', text: '', story, acts, branch } });
    expect([told(2), told(7)]).toEqual([2, 1]);
    expect(getScenarioBranch({ branches, branch: 3, scenario: null })).toBe(1);
  });

  test('come from the one that forks from nobody', () => {
    expect([1, 2, 3, 4].map((shown) => getRootBranch(branches, shown))).toEqual([1, 1, 1, 1]);
    expect(getRootBranch([], 1)).toBe(0);
  });
});
