/** CheckQuorum (diss. §6.2): a leader steps down when no majority has replied for an election timeout. */
import { extrasIn } from '../../../raft/core/state.ts';
import type { SimEvent } from '../../../sim/state/types.ts';
import { groupField, lacksMajority, quorumGroupOf, type QuorumTally } from '../core/quorum-groups.ts';
import type { RuleReaders } from '../core/rule-reader.ts';
import { didRuleAct, type EventScene, type FactReader, leaderRoleIn, reportOf } from '../core/scene.ts';
import type { Happening } from '../happening.ts';

export function quorumCheckHappenings(event: SimEvent): Happening[] {
  const report = reportOf(event, 'CQ-1');
  if (report === undefined) return [];
  // `heard` counts the servers that responded since the last check, and `needed` is the size of a majority.
  const { heard = 0, needed = 0 } = report.facts;
  const group = quorumGroupOf(event, report.facts);
  // `without` marks a leader that does not count itself, because it is no longer a voter.
  const leaderExcludedField = group.counted.includes(event.server) ? {} : { without: true as const };
  const countFields = { heard, needed, ...groupField(group), ...leaderExcludedField };
  const term = event.after!.persistent.currentTerm;
  return [
    report.verdict === 'acted' ? { what: 'checksQuorum', ...countFields } : { what: 'resigns', ...countFields, term },
  ];
}

/** The responses that a leader counted in the event; null if it did not check its quorum. */
export function responseTally(scene: EventScene): QuorumTally | null {
  const { before, after } = scene;
  const leader = leaderRoleIn(after) ?? leaderRoleIn(before);
  if (leader === null || reportOf(scene, 'CQ-1') === undefined) return null;
  const { heard: respondingServers } = extrasIn(leaderRoleIn(before)!);
  const responsesById = leader.matchIndex.map((_, id) => (id === before.id || respondingServers.includes(id) ? 1 : 0));
  // A server counts if its slot is at least 1. `index` is 0, because no log entry is involved.
  return { slots: responsesById, threshold: 1, index: 0 };
}

/** Notes that a leader that is no longer a voter does not count itself (MC-9). */
const leaderNotCounted: FactReader = (scene, reportedFacts) =>
  quorumGroupOf(scene, reportedFacts).counted.includes(scene.before.id) ? undefined : { without: 1 };

export const CHECK_QUORUM_READERS: RuleReaders = {
  'CQ-1': {
    acted: leaderNotCounted,
    refused: leaderNotCounted,
    broken: (scene, reportedFacts) =>
      didRuleAct(scene, 'CQ-1') ? lacksMajority(scene, reportedFacts, 'heard') : undefined,
  },
};
