import { expect, test } from 'vitest';
import { checkLinearizability } from '../../history/linearizability-check/verdict.ts';
import {
  get,
  INCREMENT_AGAIN,
  scriptedHistory,
  readAtOldLeader,
  set,
  type ScriptStep,
} from '../../history/testing/scripted-runs.ts';
import { conflictHeadline, conflictDetail } from './conflict-headline.ts';

const DEPOSED = 'S1 answered from its own store. It did not know that S3 was elected.';

test.each<[string, string, readonly ScriptStep[]]>([
  ['Stale read: C1 gets x=1, but x is 2', DEPOSED, readAtOldLeader('leader')],
  ['Stale read: C1 gets x=1 after x=2', DEPOSED, [...readAtOldLeader('leader'), set('1', 3), 60]],
  [
    'Stale read: C1 gets no value for x, but x is 1',
    'S5 answered from its own store. It had not applied entry 2.',
    [['partition', { sides: [[5]] }], set('1', 1), 50, get('any', 5), 30],
  ],
  ['Executed twice: C1’s x+1', 'It arrived twice, and became entries 3 and 4.', INCREMENT_AGAIN],
])('%s', (headline, support, steps) => {
  const finding = checkLinearizability(scriptedHistory(steps));
  const told = finding.kind === 'notLinearizable' && [
    conflictHeadline(finding.conflict),
    conflictDetail(finding.conflict),
  ];
  expect(told).toEqual([headline, support]);
});
