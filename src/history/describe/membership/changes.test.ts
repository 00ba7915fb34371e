import { expect, test } from 'vitest';
import { issueCommand, describeEvent } from '../../index.ts';
import { scriptedHistory, writeX } from '../../testing/scripted-runs.ts';

test('counts replicas in the new configuration when demoting a voter lets the leader commit', () => {
  // A number in the script is a wait in milliseconds, and `writeX('1', 1)` sends the write x=1 to S1.
  const history = scriptedHistory([
    ['removeServer', { server: 5 }],
    50,
    ['crash', { server: 3 }],
    ['crash', { server: 4 }],
    writeX('1', 1),
    40,
  ]);
  const { outcomes, firedRules } = describeEvent(issueCommand(history, 'demote', { server: 4 }));
  expect(outcomes).toContainEqual({ what: 'commits', firstIndex: 3, lastIndex: 3, copies: 2, voterCount: 3, term: 1 });
  expect(firedRules.filter(({ isViolated }) => isViolated)).toEqual([]);
});
