import { expect, test } from 'vitest';
import { readOptions } from './options.ts';
import { callCli } from './testing/session.ts';

function readRepeated(name: string, ...values: readonly string[]) {
  const warnings: string[] = [];
  const terminal = { out: () => {}, err: (line: string) => warnings.push(line), progress: () => {} };
  const args = values.flatMap((value) => [`--${name}`, value]);
  return { value: readOptions(args, [name], terminal).values[name], warnings };
}

test.each([
  ['logs', ['1 1', '1 1', '', '1'], '1 1\n1 1\n-\n1'],
  // The values of --unsafe are ids of rules to turn off.
  ['unsafe', ['votesTwice', 'forgetsVote,addsBehind'], 'votesTwice,forgetsVote,addsBehind'],
  ['options', ['preVote', 'noop', 'preVote'], 'preVote,noop'],
])('combines the values of a repeated --%s', (name, values, value) => {
  expect(readRepeated(name, ...values)).toEqual({ value, warnings: [] });
});

test('repeating the same value changes nothing', () => {
  expect(readRepeated('can', 'S1 win', 'S1 win')).toEqual({ value: 'S1 win', warnings: [] });
});

test('the last value of a repeated setting is used, with a warning', () => {
  expect(readRepeated('seed', '1', '2')).toEqual({
    value: '2',
    warnings: ['Warning: --seed takes one value, but was given “1” and “2”. Only the last value, “2”, is used.'],
  });
});

test.each([
  ['search', '--can'],
  ['search', '--cannot'],
  ['search', '--rule'],
  ['check', '--expect'],
])('%s rejects two values for %s', async (command, option) => {
  expect(await callCli(command, 'figure-8', option, 'a', `${option}=b`)).toEqual({
    code: 2,
    out: '',
    err: `${option} takes one value, but was given “a” and “b”. Run the command once for each value.`,
  });
});
