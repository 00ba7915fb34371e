import { expect, test } from 'vitest';
import { advance, createHistory, issueCommand, stepEvent } from '../../../history/index.ts';
import { defaultRun, newestLeader } from '../../../sim/index.ts';
import { membershipDependencies, membershipState, displayedConfiguration } from './membership-state.ts';

/** A cluster of three that somebody leads, and the steps that a change of its members goes through. */
function stepsOf(voters: readonly number[]): readonly string[] {
  const history = createHistory(defaultRun(7, 3));
  advance(history, 1_000_000);
  issueCommand(history, 'changeMembers', { voters, learners: [], leader: newestLeader(history.world)!.id });
  const steps: string[] = [];
  for (let event = 0; event < 400; event++) {
    const { step } = membershipState(history.world);
    const told = step === null ? 'none' : `${step.now}${step.isJoint ? ', joint' : ''}`;
    if (told !== steps.at(-1)) steps.push(told);
    stepEvent(history);
  }
  return steps;
}

test('JC-1: a change of several members leads through the time in which both must agree', () => {
  expect(stepsOf([1, 2, 3, 4, 5])).toEqual(['old, joint', 'both, joint', 'new, joint', 'none']);
});

test('MC-1: one member more is a single step', () => {
  expect(stepsOf([1, 2, 3, 4])).toEqual(['old', 'new', 'none']);
});

test('while nobody changes the members there is nothing new to tell of them', () => {
  const history = createHistory(defaultRun(7, 3));
  advance(history, 1_000_000);
  const parts = membershipDependencies(history.world);
  advance(history, 1_200_000);
  const later = membershipDependencies(history.world);
  expect(later.every((part, i) => part === parts[i])).toBe(true);
});

test('with a rule off, whoever newer members count is not called a stranger (Figure 10)', () => {
  const history = createHistory(defaultRun(7, 3));
  advance(history, 1_000_000);
  const first = newestLeader(history.world)!;
  issueCommand(history, 'setRule', { rule: 'switchesDirectly', state: 'off' });
  issueCommand(history, 'changeMembers', { voters: [1, 2, 3, 4, 5], learners: [], leader: first.id });
  while (membershipState(history.world).now.voters.length < 5) stepEvent(history);
  // Nobody has heard of it yet, and the others elect a leader of their own.
  issueCommand(history, 'partition', { sides: [[first.id, 4, 5]] });
  while (newestLeader(history.world)!.id === first.id) stepEvent(history);
  expect(membershipState(history.world).now.voters).toEqual([1, 2, 3]);
  expect(displayedConfiguration(history.world).voters).toEqual([1, 2, 3, 4, 5]);
});
