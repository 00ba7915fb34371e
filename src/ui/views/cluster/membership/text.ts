/** The text of the Membership tool, and of the outlined groups of servers. */
import type { PendingDecision } from '../../../components/quorum/pending-decisions.ts';
import { plural, pluralize, serverNames } from '../../../../narration/index.ts';

export const groupText = {
  count: (group: string, agreed: number, total: number) => `C_${group}: ${agreed} of ${total}`,
  size: (group: string, total: number) => `C_${group}: ${pluralize(total, 'voter', 'voters')}`,
  hasMajority: 'majority',
  title: (decision: PendingDecision | null) =>
    decision === null
      ? 'Joint consensus'
      : decision.kind === 'commit'
        ? `Copies of entry ${decision.index}`
        : `Votes for S${decision.server}`,
  noServer: 'no server',
  inBoth: 'in both',
} as const;

export const membershipCardText = {
  card: 'Change membership',
  add: 'Add a server',
  addLearner: 'Add a learner',
  addTwo: 'Add two servers',
  clickHint: 'You can also click servers to add or remove them.',
  transition: (before: string, after: string) => `{${before}} → {${after}}`,
  change: 'Apply change',
  alsoAdd: (id: number) => `Also add S${id}`,
  cancel: 'Cancel',
  replace: (oldId: number, newId: number) => `Replace S${oldId} with S${newId}`,
  removedButRunning: (id: number, isProtected: boolean) =>
    `S${id} doesn’t know that it was removed, so it ${isProtected ? 'keeps requesting votes' : 'can depose leaders'} (dissertation §4.2.3).`,
  shutDown: (id: number) => `Shut down S${id}`,
  replaced: (oldId: number, newId: number) => `S${newId} has replaced S${oldId}, which can stay shut down.`,
  catchUp: (servers: readonly number[], round: number, upTo: number) =>
    `${serverNames(servers)} ${plural(servers.length, 'is', 'are')} catching up with the leader’s log (round ${round}, up to entry ${upTo}).`,
  joint: 'During joint consensus, every decision needs majorities of both C_old and C_new.',
} as const;
