/** The published rules for PreVote, CheckQuorum and loyal voters, asked about what a server did. */
import type { RuleId } from '../../../raft/catalog/index.ts';
import { rules } from '../../../raft/core/rules.ts';
import { lacksMajority } from '../core/quorum-groups.ts';
import { acted, onRequestVote, type FactReader, onMessage, reportOf } from '../core/scene.ts';

export const AGAINST_AVAILABILITY: Partial<Record<RuleId, FactReader>> = {
  'PV-2': onMessage('PreVoteRequest', ({ candidateId, term }, scene) => {
    const { currentTerm, votedFor } = scene.before.persistent;
    const free = term > currentTerm || rules.mayVote(votedFor, candidateId);
    return acted(scene, 'PV-2') && !free ? { candidateId, votedFor, term } : undefined;
  }),
  'PV-3': onMessage('PreVoteRequest', ({ candidateId, term: askedTerm }, scene) => {
    const { term = askedTerm } = reportOf(scene, 'PV-2')?.facts ?? {};
    return acted(scene, 'PV-2') && term !== askedTerm ? { candidateId, askedTerm, term } : undefined;
  }),
  'PV-4': (scene, reported) => {
    if (!acted(scene, 'PV-4')) return undefined;
    if (scene.envelope?.body.type === 'PreVoteRequest') return { candidateId: scene.envelope.from };
    return lacksMajority(scene, reported, 'votes');
  },
  'CQ-1': (scene, reported) => (acted(scene, 'CQ-1') ? lacksMajority(scene, reported, 'heard') : undefined),
  'CQ-3': onRequestVote(({ candidateId, transfer }, scene) =>
    transfer === true && reportOf(scene, 'CQ-3') !== undefined
      ? { candidateId, leaderId: scene.before.volatile.leaderId }
      : undefined,
  ),
};
