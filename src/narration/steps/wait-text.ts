/** Says why a step has left a request waiting, and what would let it go on. */
import type { StepSummary } from '#history/steps/summary.ts';
import type { StepWait } from '#history/steps/waits.ts';
import { quorumTerm } from '#sim/util/english.ts';

/** Each follows "waits". */
const CAUSES: Readonly<Record<StepWait['cause'], (server: string, quorum: string) => string>> = {
  noEntryInTerm: (leader) => `until ${leader} has committed an entry from its own term, but its log has none`,
  uncommittedTerm: (leader) => `until ${leader}’s commitIndex reaches an entry from its own term`,
  uncommittedEntry: (leader) => `until ${leader}’s commitIndex reaches the read’s entry`,
  uncommittedChange: (leader) => `until ${leader}’s commitIndex reaches the latest configuration entry`,
  unconfirmedLeader: (leader, quorum) => `until a ${quorum} confirms that ${leader} is still the leader`,
  noReadIndex: (follower) => `until ${follower} gets a readIndex from a leader`,
  unappliedEntries: (server) => `until ${server} has applied the entries that the result must reflect`,
  noSession: () => 'until the client’s session is open',
  catchUp: (leader) => `until each new voter has caught up with ${leader}’s log`,
  transfer: (leader) => `until ${leader}’s leadership transfer has ended`,
  paused: (server) => `in ${server}’s queue until ${server} resumes`,
  lostMessage: () => 'for a response that will never come',
};

/** Every write waits like this after it has been appended. */
export const isUsualWait = ({ subject, cause }: StepWait): boolean =>
  cause === 'uncommittedEntry' && subject !== 'change' && !subject.isRead;

export function waitText(wait: StepWait): string {
  const { subject, server, cause } = wait;
  if (subject !== 'change' && isUsualWait(wait)) return `C${subject.client} waits for the result.`;
  const name =
    subject === 'change' ? 'The membership change' : `C${subject.client}’s ${subject.isRead ? 'read' : 'write'}`;
  return `${name} waits ${CAUSES[cause](`S${server}`, quorumTerm(wait.hasResizedQuorum))}.`;
}

export type Remedy = 'turnOnNoop' | 'commitWriteFirst' | 'replicate' | 'resume';

export function remediesFor({ action, wait }: StepSummary): readonly Remedy[] {
  switch (wait?.cause) {
    case 'noEntryInTerm':
      return ['turnOnNoop', 'commitWriteFirst'];
    case 'uncommittedTerm':
    case 'uncommittedChange':
    case 'catchUp':
    case 'noSession':
      // The other steps have already replicated as far as they could.
      return action.name === 'replicate' || action.name === 'run' || action.name === 'read' ? [] : ['replicate'];
    case 'paused':
      return ['resume'];
    default:
      return [];
  }
}
