/** Describes the steps from the current configuration to the one that the user has chosen. */
import { serverNames, serversText } from '../../../narration/index.ts';
import type { PlannedConfiguration } from './planned-configuration.ts';

const assessmentText = {
  same: 'This is already the current configuration.',
  noVoters: 'A configuration needs at least one voter.',
  gap: (later: string, missing: string) =>
    `New servers are numbered in order, so add ${missing} before or together with ${later}.`,
  learners: 'This change takes one step. Learners don’t count toward a majority, so the quorums stay the same.',
  one: 'This is a single-server change. It takes one step, because the old and new majorities always overlap.',
  joint: (old: string, others: string) =>
    `This change uses joint consensus. C_old,new needs majorities of both {${old}} and {${others}}. Then C_new needs only a majority of {${others}}.`,
  unsafe:
    'The majority overlap requirement (MC-1) is turned off, so this change takes one step. The old and new majorities may be disjoint.',
  catchUp: (ids: string) => ` Before the change, ${ids} must catch up with the leader’s log.`,
} as const;

export interface MembershipChangeAssessment {
  readonly isPossible: boolean;
  readonly text: string;
}

/**
 * Describes how a membership change would proceed, or why it is invalid. `size` is the number of existing servers, and
 * `skipsJointConsensus` is set if the majority overlap requirement is turned off.
 */
export function assessMembershipChange(
  before: PlannedConfiguration,
  wanted: PlannedConfiguration,
  size: number,
  skipsJointConsensus: boolean,
): MembershipChangeAssessment {
  const invalid = (text: string): MembershipChangeAssessment => ({ isPossible: false, text });
  const newServers = [...wanted.voters, ...wanted.learners].filter((id) => id > size).sort((a, b) => a - b);
  const gap = newServers.findIndex((id, i) => id !== size + 1 + i);
  if (wanted.voters.length === 0) return invalid(assessmentText.noVoters);
  if (gap >= 0) return invalid(assessmentText.gap(serverNames([newServers[gap]!]), serverNames([size + 1 + gap])));
  const addedVoters = wanted.voters.filter((id) => !before.voters.includes(id));
  const changedVoterCount = addedVoters.length + before.voters.filter((id) => !wanted.voters.includes(id)).length;
  if (changedVoterCount === 0 && String(before.learners) === String(wanted.learners))
    return invalid(assessmentText.same);
  const steps =
    changedVoterCount === 0
      ? assessmentText.learners
      : changedVoterCount === 1
        ? assessmentText.one
        : skipsJointConsensus
          ? assessmentText.unsafe
          : assessmentText.joint(serversText(before.voters), serversText(wanted.voters));
  return {
    isPossible: true,
    text: steps + (addedVoters.length > 0 ? assessmentText.catchUp(serverNames(addedVoters)) : ''),
  };
}
