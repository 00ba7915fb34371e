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
  const result = checkLinearizability(history);
  return result.kind === 'notLinearizable' ? result.conflict : null;
}

const turnOn = (option: OptionId): ScriptStep => ['setOption', { option, state: 'on' }];
// `way` is the read mode.
const USE_LEASE_READS: ScriptStep = ['setReads', { way: 'lease' }];
// A number in a script is a wait in milliseconds. The helpers are `set(value, server, client)` and `get(readMode,
// server)`, where 'usual' is the default mode.
const leaseReadScript = (stepBeforeElection: ScriptStep, ...stepsBeforeRead: ScriptStep[]): ScriptStep[] => [
  USE_LEASE_READS,
  set('1', 1),
  120,
  ISOLATE_LEADER,
  stepBeforeElection,
  450,
  set('2', 3, 2),
  100,
  ...stepsBeforeRead,
  get('usual', 1),
  30,
];
/** Forces S3's election during the lease, after running the given commands on its voters S4 and S5. */
const forcedElection = (
  ...names: readonly ('crash' | 'restart' | 'pause' | 'stall' | 'resume' | 'silence')[]
): ScriptStep[] => [
  USE_LEASE_READS,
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
  ['a single read with an unsafe mode', readAtOldLeader('leader'), { way: 'leader' }, 'readIndex'],
  ['an unsafe default read mode', [['setReads', { way: 'any' }], ...readAtOldLeader('usual')], { way: 'any' }, 'log'],
  [
    'ReadIndex without a heartbeat round',
    [ruleOff('readsUnconfirmed'), ...readAtOldLeader('usual')],
    { rule: 'readsUnconfirmed' },
    'readsUnconfirmed',
  ],
  [
    'a lease without leader stickiness',
    [turnOn('leases'), ruleOff('leasesWithoutLoyalty'), ...forcedElection().slice(1, -2), get('lease', 1), 30],
    { rule: 'leasesWithoutLoyalty' },
    'leasesWithoutLoyalty',
  ],
  [
    'voters that do not wait after a restart',
    [ruleOff('votesAfterRestart'), ...forcedElection('crash', 'restart')],
    { rule: 'votesAfterRestart' },
    'votesAfterRestart',
  ],
  ['a slow clock', leaseReadScript(['drift', { server: 1, rate: 10 }]), { command: { name: 'drift' } }, 'readIndex'],
  [
    'a stopped clock',
    leaseReadScript(['pause', { server: 1 }], ['resume', { server: 1 }]),
    { command: { name: 'pause' } },
    'readIndex',
  ],
  ['timers that expire early', forcedElection('silence'), { command: { name: 'timeout' } }, 'readIndex'],
  ['a retry without a session', INCREMENT_AGAIN, { kind: 'noSession' }, 'sessions'],
  [
    'sessions that execute duplicates',
    [turnOn('sessions'), ruleOff('executesRepeats'), ...INCREMENT_AGAIN],
    { rule: 'executesRepeats' },
    'executesRepeats',
  ],
])('%s: finds the reason, and a replay with the fix has no conflict', (_, steps, reason, fix) => {
  const branches = createBranches(scriptedHistory(steps));
  expect(conflictIn(shownHistory(branches))?.cause).toMatchObject({ server: 1, reason });

  expect(replayWith(branches, fix, () => false).ok).toBe(true);
  const fixedHistory = shownHistory(branches);
  const restoreResult = restoreBranches(fixedHistory.end.run, serializeBranches(branches), () => false)!;
  expect(stateHash(shownHistory(restoreResult.branches).end)).toBe(stateHash(fixedHistory.end));
  expect(conflictIn(playScript(fixedHistory, [300]))).toBeNull();

  undo(branches);
  expect(conflictIn(shownHistory(branches))).not.toBeNull();
});

test('reports the write that a stale read missed, and its value only while the key still has it', () => {
  const history = scriptedHistory(readAtOldLeader('leader'));
  expect(conflictIn(history)).toMatchObject({
    operations: [
      { client: 2, op: 'set', value: '2' },
      { client: 1, op: 'get', value: '1' },
    ],
    newer: '2',
    cause: { kind: 'stale', newLeader: 3, applied: 2, missingIndex: 4 },
  });
  expect(conflictIn(playScript(history, [set('3', 3, 2), 60]))).toMatchObject({ missed: { value: '2' }, newer: null });
});

test('attributes an old value to a delayed duplicate write rather than to a stale read', () => {
  const history = scriptedHistory([set('1', 1)]);
  const message = history.world.nextMessage;
  playScript(history, [['duplicate', { message: message - 1 }], ['hold', { message }], 60]);
  expect(countClientsToCheck(history)).toBe(1);
  playScript(history, [set('2', 1), 60, ['release', { message }], 60, get('leader', 1), 60]);
  expect(conflictIn(history)?.cause).toMatchObject({ kind: 'twice', write: { value: '1' }, entries: [2, 4] });
});
