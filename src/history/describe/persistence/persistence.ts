/** Persistence (Figure 2): what a server writes before it replies, and what it recovers after a crash. */
import { lastIndex } from '../../../raft/core/log.ts';
import type { Facts } from '../../../raft/core/reports.ts';
import type { Server } from '../../../raft/core/types.ts';
import type { RuleReaders } from '../core/rule-reader.ts';
import { didRuleAct, type EventScene, leaderRoleIn } from '../core/scene.ts';

const lostTail = onRestart(({ persistent, volatile }, after) => {
  const last = lastIndex(persistent.log);
  const lost = volatile.writes.log <= volatile.writes.written && lastIndex(after.persistent.log) < last;
  return lost ? { lost: last } : undefined;
});

export const PERSISTENCE_READERS: RuleReaders = {
  'PS-1': {
    acted: ({ after }) => ({ currentTerm: after.persistent.currentTerm }),
    broken: onRestart(({ persistent, volatile }, after) =>
      volatile.writes.term <= volatile.writes.written && after.persistent.currentTerm < persistent.currentTerm
        ? { term: persistent.currentTerm, currentTerm: after.persistent.currentTerm }
        : undefined,
    ),
  },
  'PS-2': {
    acted: ({ before, after }) => ({
      votedFor: before.persistent.votedFor,
      term: before.persistent.currentTerm,
      currentTerm: after.persistent.currentTerm,
    }),
    broken: onRestart(({ persistent, volatile }, after) => {
      const { currentTerm, votedFor } = persistent;
      const forgotten = after.persistent.currentTerm === currentTerm && after.persistent.votedFor !== votedFor;
      return volatile.writes.term <= volatile.writes.written && forgotten ? { votedFor, currentTerm } : undefined;
    }),
  },
  'PS-3': {
    acted: ({ after }) => {
      const leader = leaderRoleIn(after);
      return leader === null
        ? { lastLogIndex: lastIndex(after.persistent.log) }
        : { matchIndex: leader.matchIndex[after.id] ?? 0 };
    },
    broken: (scene) => lostTail(scene) ?? unwrittenCopy(scene),
  },
  'PS-4': { acted: startupFacts },
};

function startupFacts({ after }: EventScene): Facts {
  const { currentTerm, log } = after.persistent;
  return { currentTerm, lastLogIndex: lastIndex(log) };
}

/** Returns a reader for restarts. It skips restarts in which the user deliberately erased part of the disk. */
function onRestart(read: (before: Server, after: Server) => Facts | undefined) {
  return ({ command, before, after }: EventScene): Facts | undefined =>
    command?.name === 'restart' && (command.args['lose'] ?? 'none') === 'none' ? read(before, after) : undefined;
}

/**
 * Detects a leader that counts its own replica before it is on disk. The pending write may be a snapshot instead of
 * entries.
 */
function unwrittenCopy(scene: EventScene): Facts | undefined {
  const { after, written } = scene;
  const { writes } = after.volatile;
  const copy = leaderRoleIn(after)?.matchIndex[after.id] ?? 0;
  const counted = didRuleAct(scene, 'PS-3') && writes.log > writes.written && copy > written;
  return counted ? { matchIndex: copy } : undefined;
}
