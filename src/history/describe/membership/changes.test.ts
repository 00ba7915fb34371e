import { expect, test } from 'vitest';
import { issueCommand, describeEvent } from '../../index.ts';
import { scriptedHistory, set } from '../../testing/scripted-runs.ts';

test('counts replicas in the new configuration when demoting a voter lets the leader commit', () => {
  // A number in the script is a wait in milliseconds, and `set('1', 1)` sends the write x=1 to S1.
  const history = scriptedHistory([
    ['removeServer', { server: 5 }],
    50,
    ['crash', { server: 3 }],
    ['crash', { server: 4 }],
    set('1', 1),
    40,
  ]);
  const { happenings, fired } = describeEvent(issueCommand(history, 'demote', { server: 4 }));
  expect(happenings).toContainEqual({ what: 'commits', first: 3, last: 3, copies: 2, of: 3, term: 1 });
  expect(fired.filter(({ off: isBroken }) => isBroken)).toEqual([]);
});
