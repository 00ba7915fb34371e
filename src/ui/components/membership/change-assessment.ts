/** Describes the steps from the current configuration to the one that the user has chosen. */
import { serverNames, serversText } from '../../../narration/index.ts';
import type { PlannedConfiguration } from './planned-configuration.ts';

const assessmentText = {
  same: 'This is already the current configuration.',
  noVoters: 'A configuration needs at least one voter.',
  gap: (laterServer: string, missingServer: string) =>
    `New servers are numbered in order, so add ${missingServer} before or together with ${laterServer}.`,
  learners: 'This change takes one step. Learners don’t count toward a majority, so the quorums stay the same.',
  one: 'This is a single-server change. It takes one step, because the old and new majorities always overlap.',
  joint: (oldVoters: string, newVoters: string) =>
    `This change uses joint consensus. C_old,new needs majorities of both {${oldVoters}} and {${newVoters}}. Then C_new needs only a majority of {${newVoters}}.`,
  unsafe:
    'The requirement for overlapping majorities (MC-1) is turned off, so this change takes one step. The old and new majorities may be disjoint.',
  catchUp: (ids: string) => ` Before the change, ${ids} must catch up with the leader’s log.`,
} as const;

export interface MembershipChangeAssessment {
  readonly isPossible: boolean;
  readonly text: string;
}

/**
 * Describes how a membership change would proceed, or why it is invalid. `size` is the number of existing servers, and
 * `skipsJointConsensus` is set if the requirement for overlapping majorities is turned off.
 */
export function assessMembershipChange(
  currentMembers: PlannedConfiguration,
  targetMembers: PlannedConfiguration,
  size: number,
  skipsJointConsensus: boolean,
): MembershipChangeAssessment {
  const invalid = (text: string): MembershipChangeAssessment => ({ isPossible: false, text });
  const newServers = [...targetMembers.voters, ...targetMembers.learners]
    .filter((id) => id > size)
    .sort((a, b) => a - b);
  const gapIndex = newServers.findIndex((id, i) => id !== size + 1 + i);
  if (targetMembers.voters.length === 0) return invalid(assessmentText.noVoters);
  if (gapIndex >= 0)
    return invalid(assessmentText.gap(serverNames([newServers[gapIndex]!]), serverNames([size + 1 + gapIndex])));
  const addedVoters = targetMembers.voters.filter((id) => !currentMembers.voters.includes(id));
  const changedVoterCount =
    addedVoters.length + currentMembers.voters.filter((id) => !targetMembers.voters.includes(id)).length;
  if (changedVoterCount === 0 && String(currentMembers.learners) === String(targetMembers.learners))
    return invalid(assessmentText.same);
  const stepsText =
    changedVoterCount === 0
      ? assessmentText.learners
      : changedVoterCount === 1
        ? assessmentText.one
        : skipsJointConsensus
          ? assessmentText.unsafe
          : assessmentText.joint(serversText(currentMembers.voters), serversText(targetMembers.voters));
  return {
    isPossible: true,
    text: stepsText + (addedVoters.length > 0 ? assessmentText.catchUp(serverNames(addedVoters)) : ''),
  };
}
