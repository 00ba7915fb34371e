import { expect, test } from 'vitest';
import { issueCommand, describeEvent } from '../../index.ts';
import { scriptedHistory, set } from '../../testing/scripted-runs.ts';

test('what a voter less lets a leader commit is counted among the new members', () => {
  const line = scriptedHistory([
    ['removeServer', { server: 5 }],
    50,
    ['crash', { server: 3 }],
    ['crash', { server: 4 }],
    set('1', 1),
    40,
  ]);
  const { happenings, fired } = describeEvent(issueCommand(line, 'demote', { server: 4 }));
  expect(happenings).toContainEqual({ what: 'commits', first: 3, last: 3, copies: 2, of: 3, term: 1 });
  expect(fired.filter(({ off }) => off)).toEqual([]);
});
