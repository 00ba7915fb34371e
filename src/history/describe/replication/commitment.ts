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

/** Whether the copy of entry `index` that was confirmed helps to commit it, and how many do by now. */
export function countsCopy(here: MessageDelivery, index: Index): Happening {
  const { from, after } = here;
  const refusal = rejectionBy(here, 'CM-1')?.facts;
  const group = quorumGroupOf(here, refusal?.['index'] === index ? refusal : {}, index);
  const { matchIndex } = leaderRoleIn(after)!;
  const copies = group.counted.filter((server) => matchIndex[server]! >= index).length;
  return {
    what: 'countsCopy',
    from,
    index,
    copies,
    needed: group.needed,
    ...groupField(group),
    ...nonVoterField(here, from, index),
  };
}

/** What comes with a snapshot has been committed and applied elsewhere: up to there nothing is told of it (SN-8). */
const installedTo = ({ fired }: SimEvent): Index =>
  fired.find(({ rule }) => rule === 'SN-8')?.facts['lastIncludedIndex'] ?? 0;

export function commitHappenings(event: SimEvent, before: Server, after: Server): Happening[] {
  const { envelope, fired } = event;
  const first = Math.max(before.volatile.commitIndex, installedTo(event)) + 1;
  const last = after.volatile.commitIndex;
  const { role, leaderId } = after.volatile;
  const counts = fired.filter(({ rule }) => rule === 'CM-1');
  const counted = (counts.find(({ verdict }) => verdict === 'acted') ?? counts[0])?.facts;
  // A leader may step down with the very commit that ends its time (MC-9).
  const led = before.volatile.role.name === 'leader' && counted !== undefined;
  if (last >= first) {
    if (role.name !== 'leader' && !led)
      return [{ what: 'learnsCommit', first, last, leader: envelope?.from ?? leaderId }];
    const term = termAt(after.persistent.log, last);
    const { of, group } = quorumGroupOf(event, counted ?? {}, last);
    const both = group === undefined ? {} : { both: true as const };
    return [{ what: 'commits', first, last, copies: counted?.['copies'] ?? 0, of, term, ...both }];
  }
  if (counted?.['currentTerm'] === undefined) return [];
  const { index, term: entryTerm, copies } = counted as { index: number; term: number; copies: number };
  return [{ what: 'mustNotCommit', index, term: entryTerm, copies }];
}

/** At most so many entries are named one by one when a server that was away applies all it missed. */
const MAX_APPLICATIONS = 8;

export function applyHappenings(event: SimEvent, before: Server, after: Server): Happening[] {
  const last = after.volatile.lastApplied;
  const known = Math.max(before.volatile.lastApplied, installedTo(event));
  const first = Math.max(known + 1, last - MAX_APPLICATIONS + 1);
  const found = sessionHappenings(event, after.persistent.log, known + 1, last);
  for (let index = first; index <= last; index++) {
    if (
      found.some(
        (h) => (h.what === 'skipsCommand' && h.index === index) || (h.what === 'opensSession' && h.session === index),
      )
    )
      continue;
    const entry = entryAt(after.persistent.log, index);
    const { payload } = entry ?? {};
    const members = payload?.kind === 'configuration' ? { members: payload.configuration } : {};
    found.push({ what: 'applies', index, command: textOf(entry), ...members });
  }
  return found;
}

const textOf = (entry: Entry | undefined): string =>
  entry?.payload.kind === 'command' ? clientCommandText(entry.payload.command) : '';

/** The copies of an entry that a leader counted in the event; null if it counted none. */
export function copyTally(scene: EventScene): QuorumTally | null {
  const copies = reportOf(scene, 'CM-1')?.facts;
  const index = copies?.['to'] ?? copies?.['index'];
  const leader = leaderRoleIn(scene.after) ?? leaderRoleIn(scene.before);
  return leader === null || index === undefined ? null : { slots: matchIndexesIn(scene), least: index, index };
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
    broken: (scene, reported) => {
      if (!didRuleAct(scene, 'CM-1')) return undefined;
      const { to = 0, copies = 0 } = reported;
      const few = lacksMajority(scene, reported, 'copies', to);
      if (few !== undefined) return { to, ...few };
      const { currentTerm } = scene.after.persistent;
      const log = logContainingIndex(scene, to);
      const may = rules.mayCommit(log, to, currentTerm, scene.before.volatile.commitIndex);
      return may ? undefined : { to, copies, term: termAt(log, to), currentTerm };
    },
  },
  'CM-2': {
    acted: ({ before, after }) => {
      const from = before.volatile.commitIndex + 1;
      const { log, currentTerm } = after.persistent;
      const to = after.volatile.commitIndex;
      // It was there before: by now a snapshot may have taken its place.
      return { from, term: termAt(before.persistent.log, from), to, lastTerm: termAt(log, to), currentTerm };
    },
  },
  'CM-3': {
    refused: onAppendEntries(({ leaderId }) => ({ leaderId })),
    broken: onAppendEntries((_, { before, after }) => {
      const was = before.volatile.commitIndex;
      const { commitIndex } = after.volatile;
      return commitIndex < was ? { was, commitIndex } : undefined;
    }),
  },
  'AP-1': { acted: ({ before, after }) => ({ from: before.volatile.lastApplied + 1, to: after.volatile.lastApplied }) },
};
