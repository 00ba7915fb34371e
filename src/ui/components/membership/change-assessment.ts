/** What it takes to get from the members that there are to those that the reader wants. */
import { serverNames, serversText } from '../../../narration/index.ts';
import type { PlannedConfiguration } from './planned-configuration.ts';

const assessmentText = {
  same: 'These are the members already.',
  nobody: 'Nobody would decide: choose at least one voter.',
  gap: (later: string, missing: string) =>
    `${later} is new, and new servers are named in turn: choose ${missing} as well, or first.`,
  learners: 'One step. Learners do not count, so the majorities stay as they are.',
  one: 'One step: one voter more or less. Every old majority shares a server with every new one (MC-1).',
  both: (old: string, others: string) =>
    `Two steps. First a majority of ${old} and a majority of ${others} must both agree, then the new members decide alone (JC-1).`,
  unsafe: 'One step, as MC-1 is off. An old and a new majority may have no server in common.',
  catchUp: (ids: string, many: boolean) => ` Before that, ${ids} ${many ? 'catch' : 'catches'} up with the log.`,
} as const;

export interface MembershipChangeAssessment {
  readonly isPossible: boolean;
  readonly text: string;
}

/** `size`: so many servers there are; `atOnce`: the rule is off that lets one voter change at a time. */
export function assessMembershipChange(
  before: PlannedConfiguration,
  wanted: PlannedConfiguration,
  size: number,
  atOnce: boolean,
): MembershipChangeAssessment {
  const refused = (text: string): MembershipChangeAssessment => ({ isPossible: false, text });
  const strangers = [...wanted.voters, ...wanted.learners].filter((id) => id > size).sort((a, b) => a - b);
  const gap = strangers.findIndex((id, i) => id !== size + 1 + i);
  if (wanted.voters.length === 0) return refused(assessmentText.nobody);
  if (gap >= 0) return refused(assessmentText.gap(serverNames([strangers[gap]!]), serverNames([size + 1 + gap])));
  const come = wanted.voters.filter((id) => !before.voters.includes(id));
  const changing = come.length + before.voters.filter((id) => !wanted.voters.includes(id)).length;
  if (changing === 0 && String(before.learners) === String(wanted.learners)) return refused(assessmentText.same);
  const steps =
    changing === 0
      ? assessmentText.learners
      : changing === 1
        ? assessmentText.one
        : atOnce
          ? assessmentText.unsafe
          : assessmentText.both(serversText(before.voters), serversText(wanted.voters));
  return {
    isPossible: true,
    text: steps + (come.length > 0 ? assessmentText.catchUp(serverNames(come), come.length > 1) : ''),
  };
}
