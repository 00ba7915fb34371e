import { expect, test } from 'vitest';
import type { OptionId } from '../../sim/settings/options.ts';
import { replayWith } from '../branches/what-if.ts';
import { restoreBranches } from '../branches/restore.ts';
import { stateHash } from '../../sim/analysis/state-hash.ts';
import { createBranches, type History, serializeBranches, shownHistory, type WhatIfSwitch, undo } from '../index.ts';
import {
  ISOLATE_LEADER,
  get,
  INCREMENT_AGAIN,
  scriptedHistory,
  playScript,
  readAtOldLeader,
  ruleOff,
  set,
  type ScriptStep,
} from '../testing/scripted-runs.ts';
import { countClientsToCheck } from './client-count.ts';
import { checkLinearizability } from './verdict.ts';
import type { LinearizabilityConflict } from '../client-verdict.ts';

function conflictIn(history: History): LinearizabilityConflict | null {
  const finding = checkLinearizability(history);
  return finding.kind === 'notLinearizable' ? finding.conflict : null;
}

const on = (option: OptionId): ScriptStep => ['setOption', { option, state: 'on' }];
const LEASE: ScriptStep = ['setReads', { way: 'lease' }];
const underLease = (before: ScriptStep, ...after: ScriptStep[]): ScriptStep[] => [
  LEASE,
  set('1', 1),
  120,
  ISOLATE_LEADER,
  before,
  450,
  set('2', 3, 2),
  100,
  ...after,
  get('usual', 1),
  30,
];
/** S3 is elected at once, after this was done to each of its voters. */
const hurried = (
  ...names: readonly ('crash' | 'restart' | 'pause' | 'stall' | 'resume' | 'silence')[]
): ScriptStep[] => [
  LEASE,
  set('1', 1),
  120,
  ISOLATE_LEADER,
  ...[4, 5].flatMap((server) => names.map((name): ScriptStep => [name, { server }])),
  ['timeout', { server: 3 }],
  22,
  set('2', 3, 2),
  45,
  get('usual', 1),
  30,
];

test.each<[string, readonly ScriptStep[], object, WhatIfSwitch]>([
  ['a read that names an unsafe way', readAtOldLeader('leader'), { way: 'leader' }, 'readIndex'],
  ['an unsafe way for all', [['setReads', { way: 'any' }], ...readAtOldLeader('usual')], { way: 'any' }, 'log'],
  [
    'RI-3 off',
    [ruleOff('readsUnconfirmed'), ...readAtOldLeader('usual')],
    { rule: 'readsUnconfirmed' },
    'readsUnconfirmed',
  ],
  [
    'a lease without loyalty',
    [on('leases'), ruleOff('leasesWithoutLoyalty'), ...hurried().slice(1, -2), get('lease', 1), 30],
    { rule: 'leasesWithoutLoyalty' },
    'leasesWithoutLoyalty',
  ],
  [
    'voters that restart',
    [ruleOff('votesAfterRestart'), ...hurried('crash', 'restart')],
    { rule: 'votesAfterRestart' },
    'votesAfterRestart',
  ],
  ['a slow clock', underLease(['drift', { server: 1, rate: 10 }]), { command: { name: 'drift' } }, 'readIndex'],
  [
    'a stopped clock',
    underLease(['pause', { server: 1 }], ['resume', { server: 1 }]),
    { command: { name: 'pause' } },
    'readIndex',
  ],
  ['timers that jump', hurried('silence'), { command: { name: 'timeout' } }, 'readIndex'],
  ['a retry without a session', INCREMENT_AGAIN, { kind: 'noSession' }, 'sessions'],
  [
    'CL-3 off',
    [on('sessions'), ruleOff('executesRepeats'), ...INCREMENT_AGAIN],
    { rule: 'executesRepeats' },
    'executesRepeats',
  ],
])('%s: the reason is found, and a replay with its cure has no conflict', (_, steps, reason, cure) => {
  const branches = createBranches(scriptedHistory(steps));
  expect(conflictIn(shownHistory(branches))?.cause).toMatchObject({ server: 1, reason });

  expect(replayWith(branches, cure, () => false).ok).toBe(true);
  const cured = shownHistory(branches);
  const restored = restoreBranches(cured.end.run, serializeBranches(branches), () => false)!;
  expect(stateHash(shownHistory(restored.branches).end)).toBe(stateHash(cured.end));
  expect(conflictIn(playScript(cured, [300]))).toBeNull();

  undo(branches);
  expect(conflictIn(shownHistory(branches))).not.toBeNull();
});

test('a stale read comes with the write that it missed, whose value is told only while the key has it', () => {
  const history = scriptedHistory(readAtOldLeader('leader'));
  expect(conflictIn(history)).toMatchObject({
    operations: [
      { client: 2, op: 'set', value: '2' },
      { client: 1, op: 'get', value: '1' },
    ],
    newer: '2',
    cause: { kind: 'stale', successor: 3, applied: 2, missingIndex: 4 },
  });
  expect(conflictIn(playScript(history, [set('3', 3, 2), 60]))).toMatchObject({ missed: { value: '2' }, newer: null });
});

test('an old value that a late copy has written again is no stale read', () => {
  const history = scriptedHistory([set('1', 1)]);
  const message = history.world.nextMessage;
  playScript(history, [['duplicate', { message: message - 1 }], ['hold', { message }], 60]);
  expect(countClientsToCheck(history)).toBe(1);
  playScript(history, [set('2', 1), 60, ['release', { message }], 60, get('leader', 1), 60]);
  expect(conflictIn(history)?.cause).toMatchObject({ kind: 'twice', write: { value: '1' }, entries: [2, 4] });
});
