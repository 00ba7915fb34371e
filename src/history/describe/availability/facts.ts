/** The values behind the rules for PreVote, CheckQuorum, loyal voters and transfers. */
import { lastIndex } from '../../../raft/core/log.ts';
import type { RuleId } from '../../../raft/catalog/index.ts';
import { NOBODY, type ServerId } from '../../../raft/core/types.ts';
import { leaderRoleIn, type FactReader, onMessage, type EventScene, senderAs } from '../core/scene.ts';

const asked = onMessage('PreVoteRequest', ({ candidateId, term }) => ({ candidateId, term }));

/** The leader that it no longer hears. */
const missed: FactReader = ({ before }) => ({ leaderId: before.volatile.leaderId });

const successor = ({ before, after }: EventScene): ServerId =>
  (leaderRoleIn(after) ?? leaderRoleIn(before))?.extras.transferee ?? NOBODY;

export const AVAILABILITY_ACTED: Partial<Record<RuleId, FactReader>> = {
  'PV-1': ({ before }) => ({ term: before.persistent.currentTerm + 1 }),
  'PV-2': (scene, reported) => asked(scene, reported) ?? missed(scene, reported),
  'CQ-3': missed,
  // What a leader has confirmed of it goes where it steps down at once (MC-9): its log is level then.
  'LT-2': (scene) => {
    const transferee = successor(scene);
    const { log } = scene.after.persistent;
    return { transferee, matchIndex: leaderRoleIn(scene.after)?.matchIndex[transferee] ?? lastIndex(log) };
  },
  // At the leader that says it, and at the successor that hears it.
  'LT-3': (scene, reported) =>
    scene.envelope?.body.type === 'TimeoutNowRequest'
      ? senderAs('leaderId')(scene, reported)
      : { transferee: successor(scene) },
  // Its time is over, or another is to take over in its place.
  'LT-4': ({ after, command }) =>
    command?.name === 'transfer' ? { successor: leaderRoleIn(after)?.extras.transferee ?? 0 } : undefined,
};

export const AVAILABILITY_REFUSED: Partial<Record<RuleId, FactReader>> = {
  'PV-2': senderAs('candidateId'),
  'CQ-3': senderAs('candidateId'),
  'LT-3': senderAs('leaderId'),
};
