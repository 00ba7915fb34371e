/** The text of the card for changing the membership, and of the outlines around configurations and majorities. */
import type { PendingDecision } from '../../../components/quorum/pending-decisions.ts';
import { plural, pluralize, serverNames } from '../../../../narration/index.ts';

export const groupText = {
  count: (oldOrNew: string, agreedCount: number, total: number) => `C_${oldOrNew}: ${agreedCount} of ${total}`,
  size: (oldOrNew: string, total: number) => `C_${oldOrNew}: ${pluralize(total, 'voter', 'voters')}`,
  hasMajority: 'majority',
  title: (decision: PendingDecision | null) =>
    decision === null
      ? 'Joint consensus'
      : decision.kind === 'commit'
        ? `Copies of entry ${decision.index}`
        : `Votes for S${decision.server}`,
  /** The two lines of the note between two disjoint majorities. */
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
  removedButRunning: (id: number, preventsDisruptiveServers: boolean) =>
    `S${id} doesn’t know that it was removed, so it ${preventsDisruptiveServers ? 'keeps requesting votes' : 'can depose leaders'} (dissertation §4.2.3).`,
  shutDown: (id: number) => `Shut down S${id}`,
  replaced: (oldId: number, newId: number) => `S${newId} has replaced S${oldId}, which can stay shut down.`,
  catchUp: (servers: readonly number[], round: number, upTo: number) =>
    `${serverNames(servers)} ${plural(servers.length, 'is', 'are')} catching up with the leader’s log (round ${round}, up to entry ${upTo}).`,
  joint: 'During joint consensus, every decision needs majorities of both C_old and C_new.',
} as const;
