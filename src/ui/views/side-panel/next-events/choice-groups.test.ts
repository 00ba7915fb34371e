import { expect, test } from 'vitest';
import type { TimerKind } from '../../../../raft/core/types.ts';
import type { NextEventChoice } from '../../../store/index.ts';
import { groupChoices, isChoiceSelected, choiceKey, selectionForChoice } from './choice-groups.ts';

const choice = (subject: NextEventChoice['subject']): NextEventChoice => ({
  subject,
  commands: [],
  preview: {} as NextEventChoice['preview'],
  dueAt: Infinity,
});
// `name` is the command that expires the timer.
const timer = (
  server: number,
  timer: TimerKind = 'election',
  name: 'timeout' | 'checkQuorum' | 'heartbeat' | 'expireMinTimeout' = timer === 'election'
    ? 'timeout'
    : timer === 'heartbeat'
      ? timer
      : 'expireMinTimeout',
): NextEventChoice => ({
  ...choice({ kind: 'timer', server, timer, fractionRemaining: 0.5 }),
  commands: [{ name, args: { server } }],
});
const message = choice({ kind: 'message', message: 7 });
const write = choice({ kind: 'write', server: 2, lastIndex: 4 });

test('groups four timers of one kind into a row of buttons, but lists three separately', () => {
  const withThreeTimers = groupChoices([timer(1), timer(3), timer(4), timer(2, 'heartbeat')]);
  expect(withThreeTimers.timerGroups).toEqual([]);
  expect(withThreeTimers.timers).toHaveLength(4);
  const withFourTimers = groupChoices([timer(1), timer(3), timer(4), timer(5), timer(2, 'heartbeat')]);
  expect(withFourTimers.timerGroups.map(({ commandName, choices }) => [commandName, choices.length])).toEqual([
    ['timeout', 4],
  ]);
  expect(withFourTimers.timers).toEqual([timer(2, 'heartbeat')]);
});

test('puts every choice in exactly one group', () => {
  const { messages, writes, timers } = groupChoices([message, write, timer(1)]);
  expect([messages, writes, timers]).toEqual([[message], [write], [timer(1)]]);
  const mixedTimers = [timer(1, 'heartbeat'), timer(1, 'election', 'checkQuorum'), timer(2, 'minElection')];
  expect(groupChoices(mixedTimers).timers).toEqual(mixedTimers);
});

test('treats a choice as selected when its message or server is selected', () => {
  for (const candidate of [message, write, timer(3)])
    expect(isChoiceSelected(candidate, selectionForChoice(candidate))).toBe(true);
  expect(isChoiceSelected(message, { kind: 'message', message: 8 })).toBe(false);
  expect(isChoiceSelected(timer(3), { kind: 'server', server: 2 })).toBe(false);
});

test('gives every choice a unique key', () => {
  const choices = [message, write, timer(2), timer(2, 'heartbeat'), timer(3)];
  expect(new Set(choices.map(choiceKey)).size).toBe(choices.length);
});
