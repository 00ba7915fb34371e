/** Committing entries (§5.3, §5.4.2) and applying them. */
import { type Entry, entryAt, termAt } from '../../../raft/core/log.ts';
import { rules } from '../../../raft/core/rules.ts';
import type { Index, Server } from '../../../raft/core/types.ts';
import { matchIndexesIn } from '../../../sim/analysis/quorum-decisions.ts';
import { clientCommandText } from '../../../sim/state/state-machine.ts';
import type { SimEvent } from '../../../sim/state/types.ts';
import { sessionHappenings } from '../clients/sessions.ts';
import { type MessageDelivery, rejectionBy } from '../core/delivery.ts';
import { groupField, lacksMajority, nonVoterField, quorumGroupOf, type QuorumTally } from '../core/quorum-groups.ts';
import type { RuleReaders } from '../core/rule-reader.ts';
import {
  didRuleAct,
  type EventScene,
  leaderRoleIn,
  logContainingIndex,
  onAppendEntries,
  reportOf,
} from '../core/scene.ts';
import type { Happening } from '../happening.ts';

/**
 * Describes an acknowledgment of entry `index`: whether it counts toward commitment, and how many replicas count so
 * far.
 */
export function countsCopy(delivery: MessageDelivery, index: Index): Happening {
  const { from, after } = delivery;
  const rejection = rejectionBy(delivery, 'CM-1')?.facts;
  const group = quorumGroupOf(delivery, rejection?.['index'] === index ? rejection : {}, index);
  const { matchIndex } = leaderRoleIn(after)!;
  const copies = group.counted.filter((server) => matchIndex[server]! >= index).length;
  return {
    what: 'countsCopy',
    from,
    index,
    copies,
    needed: group.needed,
    ...groupField(group),
    ...nonVoterField(delivery, from, index),
  };
}

/**
 * Returns the last index of a snapshot installed in this event (SN-8), or 0. Its entries are not described as committed
 * or applied here.
 */
const installedSnapshotIndex = ({ fired }: SimEvent): Index =>
  fired.find(({ rule }) => rule === 'SN-8')?.facts['lastIncludedIndex'] ?? 0;

export function commitHappenings(event: SimEvent, before: Server, after: Server): Happening[] {
  const { envelope, fired } = event;
  const firstIndex = Math.max(before.volatile.commitIndex, installedSnapshotIndex(event)) + 1;
  const lastIndex = after.volatile.commitIndex;
  const { role, leaderId } = after.volatile;
  const countReports = fired.filter(({ rule }) => rule === 'CM-1');
  const countFacts = (countReports.find(({ verdict }) => verdict === 'acted') ?? countReports[0])?.facts;
  // A leader may step down in the same event, when it commits its own removal (MC-9).
  const wasLeader = before.volatile.role.name === 'leader' && countFacts !== undefined;
  if (lastIndex >= firstIndex) {
    if (role.name !== 'leader' && !wasLeader)
      return [{ what: 'learnsCommit', first: firstIndex, last: lastIndex, leader: envelope?.from ?? leaderId }];
    const term = termAt(after.persistent.log, lastIndex);
    const { of: groupSize, group } = quorumGroupOf(event, countFacts ?? {}, lastIndex);
    // `group` is set only during joint consensus, where a commit needs majorities in both C_old and C_new.
    const jointField = group === undefined ? {} : { both: true as const };
    return [
      {
        what: 'commits',
        first: firstIndex,
        last: lastIndex,
        copies: countFacts?.['copies'] ?? 0,
        of: groupSize,
        term,
        ...jointField,
      },
    ];
  }
  // The report includes `currentTerm` only if the entry is from an earlier term.
  if (countFacts?.['currentTerm'] === undefined) return [];
  const { index, term: entryTerm, copies } = countFacts as { index: number; term: number; copies: number };
  return [{ what: 'mustNotCommit', index, term: entryTerm, copies }];
}

/** The most applied entries that are listed individually, for example when a restarted server catches up. */
const MAX_APPLICATIONS = 8;

export function applyHappenings(event: SimEvent, before: Server, after: Server): Happening[] {
  const lastIndex = after.volatile.lastApplied;
  const previousLastApplied = Math.max(before.volatile.lastApplied, installedSnapshotIndex(event));
  const firstIndex = Math.max(previousLastApplied + 1, lastIndex - MAX_APPLICATIONS + 1);
  const happenings = sessionHappenings(event, after.persistent.log, previousLastApplied + 1, lastIndex);
  for (let index = firstIndex; index <= lastIndex; index++) {
    if (
      happenings.some(
        (happening) =>
          (happening.what === 'skipsCommand' && happening.index === index) ||
          (happening.what === 'opensSession' && happening.session === index),
      )
    )
      continue;
    const entry = entryAt(after.persistent.log, index);
    const { payload } = entry ?? {};
    const members = payload?.kind === 'configuration' ? { members: payload.configuration } : {};
    happenings.push({ what: 'applies', index, command: textOf(entry), ...members });
  }
  return happenings;
}

const textOf = (entry: Entry | undefined): string =>
  entry?.payload.kind === 'command' ? clientCommandText(entry.payload.command) : '';

/** The replicas of an entry that a leader counted in the event; null if it counted none. */
export function copyTally(scene: EventScene): QuorumTally | null {
  const countFacts = reportOf(scene, 'CM-1')?.facts;
  const index = countFacts?.['to'] ?? countFacts?.['index'];
  const leader = leaderRoleIn(scene.after) ?? leaderRoleIn(scene.before);
  return leader === null || index === undefined ? null : { slots: matchIndexesIn(scene), threshold: index, index };
}

export const COMMITMENT_READERS: RuleReaders = {
  'CM-1': {
    acted: (scene, { to = 0 }) => ({
      term: termAt(logContainingIndex(scene, to), to),
      currentTerm: scene.after.persistent.currentTerm,
    }),
    refused: ({ after }, { index = 0 }) => {
      const { log, currentTerm } = after.persistent;
      const term = termAt(log, index);
      return term === currentTerm ? undefined : { term, currentTerm };
    },
    broken: (scene, reportedFacts) => {
      if (!didRuleAct(scene, 'CM-1')) return undefined;
      const { to = 0, copies = 0 } = reportedFacts;
      const shortfall = lacksMajority(scene, reportedFacts, 'copies', to);
      if (shortfall !== undefined) return { to, ...shortfall };
      const { currentTerm } = scene.after.persistent;
      const log = logContainingIndex(scene, to);
      const mayCommit = rules.mayCommit(log, to, currentTerm, scene.before.volatile.commitIndex);
      return mayCommit ? undefined : { to, copies, term: termAt(log, to), currentTerm };
    },
  },
  'CM-2': {
    acted: ({ before, after }) => {
      const from = before.volatile.commitIndex + 1;
      const { log, currentTerm } = after.persistent;
      const to = after.volatile.commitIndex;
      // Use the log from before the event, because the entry may have been compacted since.
      return { from, term: termAt(before.persistent.log, from), to, lastTerm: termAt(log, to), currentTerm };
    },
  },
  'CM-3': {
    refused: onAppendEntries(({ leaderId }) => ({ leaderId })),
    broken: onAppendEntries((_, { before, after }) => {
      const previousCommitIndex = before.volatile.commitIndex;
      const { commitIndex } = after.volatile;
      return commitIndex < previousCommitIndex ? { was: previousCommitIndex, commitIndex } : undefined;
    }),
  },
  'AP-1': { acted: ({ before, after }) => ({ from: before.volatile.lastApplied + 1, to: after.volatile.lastApplied }) },
};
