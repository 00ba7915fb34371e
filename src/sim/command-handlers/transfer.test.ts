import { expect, test } from 'vitest';
import { commandRejectionText, executeCommand } from '../index.ts';
import { followerOf, leaderOf, settledWorld } from '../testing/fixtures.ts';

test('a transfer that comes to nothing is refused in a sentence that says why', () => {
  const world = settledWorld();
  const leader = leaderOf(world);
  const to = followerOf(world);
  const said = (args: { server: number; to: number }) => {
    const { refusal } = executeCommand(world, 'transfer', args);
    return refusal === null ? '' : commandRejectionText(refusal);
  };
  expect(said({ server: leader, to: 9 })).toBe('There is no S9: this cluster has S1 to S5.');
  expect(said({ server: to, to: leader })).toBe(`S${to} is not a leader, so it can’t transfer leadership.`);
  expect(said({ server: leader, to: leader })).toBe(
    `S${leader} is already the leader. Choose a different server as the target.`,
  );
  expect(said({ server: leader, to })).toBe('');
  expect(said({ server: leader, to })).toBe(`S${leader} is already transferring leadership to S${to}.`);
  // Only CheckQuorum gives a leader a quorum to check, though its timer runs during a transfer as well.
  expect(executeCommand(world, 'checkQuorum', { server: leader }).refusal?.reason).toBe('checksNothing');
});
