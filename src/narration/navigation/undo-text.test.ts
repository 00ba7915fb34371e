import { expect, test } from 'vitest';
import type { CommandArgs } from '../../sim/commands/params.ts';
import type { CommandName } from '../../sim/index.ts';
import type { MessageSummary } from '../../sim/state/types.ts';
import { undoText } from './undo-text.ts';

const act = (name: CommandName, args: CommandArgs, message?: MessageSummary) =>
  ({ kind: 'command', command: { at: 0, after: 0, name, args }, ...(message && { message }) }) as const;

test('an act goes by its own words', () => {
  expect(undoText('Undo', act('crash', { server: 3 }))).toBe('Undo crash S3');
  expect(undoText('Redo', act('partition', { sides: [[1, 2]] }))).toBe('Redo partition');
});

test('a rule goes by its id', () => {
  expect(undoText('Undo', act('setRule', { rule: 'commitsByCount', state: 'off' }))).toBe('Undo “Rule off”');
  expect(undoText('Undo', act('setOption', { option: 'preVote', state: 'on' }))).toBe('Undo “PreVote on”');
  expect(undoText('Redo', act('setPreset', { preset: 'etcd' }))).toBe('Redo choose the etcd preset');
});

test('a message is called by what it is', () => {
  const drop = act('drop', { message: 2 }, { kind: 'voteRequest', from: 1, to: 3 });
  expect(undoText('Redo', drop)).toBe('Redo drop S1’s RequestVote');
});

test('what is too long for a button, or whose doer is somebody else, goes by its label', () => {
  expect(undoText('Undo', act('setDial', { dial: 'electionTimeoutMax', value: 400_000 }))).toBe(
    'Undo change a setting',
  );
  expect(undoText('Undo', act('timeout', { server: 1 }))).toBe('Undo make S1 time out');
  expect(undoText('Undo', act('write', { op: 'set', key: 'x', value: '1', target: 1 }))).toBe('Undo write');
});

test('a replay, a branch that was removed, and nothing', () => {
  expect(undoText('Undo', { kind: 'replay', turnedOn: 'commitsByCount' })).toBe(
    'Undo replay with the current-term commit rule',
  );
  expect(undoText('Undo', { kind: 'removal', branch: 2 })).toBe('Undo remove branch 2');
  expect(undoText('Redo', null)).toBe('');
});
