import { expect, test } from 'vitest';
import { commandRejectionText, executeCommand } from '../index.ts';
import { followerOf, leaderOf, settledWorld } from '../testing/fixtures.ts';

test('rejects an impossible leadership transfer with the reason', () => {
  const world = settledWorld();
  const leader = leaderOf(world);
  const to = followerOf(world);
  const tryTransfer = (args: { server: number; to: number }) => {
    const { rejection } = executeCommand(world, 'transfer', args);
    return rejection === null ? '' : commandRejectionText(rejection);
  };
  expect(tryTransfer({ server: leader, to: 9 })).toBe('There is no S9: this cluster has servers S1 to S5.');
  expect(tryTransfer({ server: to, to: leader })).toBe(`S${to} is not a leader, so it can’t transfer leadership.`);
  expect(tryTransfer({ server: leader, to: leader })).toBe(
    `S${leader} is already the leader. Choose a different server as the target.`,
  );
  expect(tryTransfer({ server: leader, to })).toBe('');
  expect(tryTransfer({ server: leader, to })).toBe(`S${leader} is already transferring leadership to S${to}.`);
  // The leader's timer runs during a transfer, but a quorum check still requires CheckQuorum.
  expect(executeCommand(world, 'checkQuorum', { server: leader }).rejection?.reason).toBe('noQuorumCheck');
});
