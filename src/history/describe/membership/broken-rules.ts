/** The published rules for changing the members, asked about what a server did. */
import { configurationAt } from '../../../raft/core/configuration.ts';
import type { Facts, Fired } from '../../../raft/core/reports.ts';
import { configurationEntryUpTo, entryAt, type Log, termAt } from '../../../raft/core/log.ts';
import { type QuorumCount, countQuorum, hasQuorum } from '../../../raft/core/quorum.ts';
import type { RuleId } from '../../../raft/catalog/index.ts';
import { type Rules, rules } from '../../../raft/core/rules.ts';
import { extrasIn } from '../../../raft/core/state.ts';
import type { Configuration, Index, ServerId, Term } from '../../../raft/core/types.ts';
import { matchIndexesIn, configurationUsedFor } from '../../../sim/analysis/quorum-decisions.ts';
import { leaderRoleIn, type FactReader, reportOf, type EventScene } from '../core/scene.ts';

export const AGAINST_MEMBERS: Partial<Record<RuleId, FactReader>> = {
  'MC-1': changed(({ index, was, is }) => (rules.needsBoth(was.voters, is.voters) ? { index } : undefined), 'MC-1'),
  'MC-4': changed(({ previous, committed }) =>
    rules.mayChangeAfter(previous, committed) ? undefined : { index: previous, commitIndex: committed },
  ),
  'MC-5': changed(
    ({ committedTerm }, { after }) => {
      const { currentTerm } = after.persistent;
      return rules.mayChangeIn(currentTerm, committedTerm) ? undefined : { currentTerm };
    },
    'MC-1',
    'JC-1',
  ),
  'MC-7': changed(
    ({ was, is }, scene) => {
      const [newcomer] = is.voters.filter((server) => server !== scene.before.id && !was.voters.includes(server));
      const leader = leaderRoleIn(scene.before);
      const isLevel = (leader && extrasIn(leader).catchUp?.isLevel) === true || reportOf(scene, 'MC-7') !== undefined;
      return newcomer === undefined || isLevel ? undefined : { server: newcomer };
    },
    'MC-1',
    'JC-1',
  ),
  'MC-8': (scene) => {
    const report = reportOf(scene, 'MC-9');
    if (report === undefined) return undefined;
    const { index = 0 } = report.facts;
    return rules.leadsOnRemoved(index, committedBy(scene, report)) ? { index } : undefined;
  },
  // Old and new members as one group, or the new ones alone.
  'JC-1': (scene) => (asksAll(scene) ? missed(scene, { groups: rules.groups }) : undefined),
  'JC-3': (scene) => (asksAll(scene) ? undefined : missed(scene, { groups: rules.groups })),
  'MC-9': (scene) => (missed(scene, { counted: rules.counted }) === undefined ? undefined : {}),
};

interface Change {
  /** The entry that changes the members, and the one that had done so before. */
  readonly index: Index;
  readonly previous: Index;
  readonly was: Configuration;
  readonly is: Configuration;
  /** As far as the leader knew when it did so, and of which term that is. */
  readonly committed: Index;
  readonly committedTerm: Term;
}

/** Of a leader that has just changed the members, in one of these ways. */
function changed(
  read: (change: Change, scene: EventScene) => Facts | undefined,
  ...ways: readonly RuleId[]
): FactReader {
  return (scene) => {
    const by = ways.length === 0 ? (['MC-1', 'JC-1', 'JC-2'] as const) : ways;
    for (const report of scene.fired) {
      const { index } = report.facts;
      if (!by.includes(report.rule) || index === undefined) continue;
      const log = logAt(scene, index);
      const payload = entryAt(log, index)?.payload;
      if (payload?.kind !== 'configuration') continue;
      const committed = committedBy(scene, report);
      const change = {
        index,
        previous: (configurationEntryUpTo(log, index - 1) ?? log.base).index,
        was: configurationAt(log, index - 1, scene.options),
        is: payload.configuration,
        committed,
        committedTerm: termAt(log, committed),
      };
      const facts = read(change, scene);
      if (facts !== undefined) return facts;
    }
    return undefined;
  };
}

/** The log with the entry and what was before it, which a snapshot may have taken in the same event. */
const logAt = ({ uncompacted, after }: EventScene, index: Index): Log =>
  (uncompacted !== null && entryAt(uncompacted.persistent.log, index) !== undefined ? uncompacted : after).persistent
    .log;

/** commitIndex at the time of a report: what the same event committed later did not count yet. */
function committedBy({ fired, before }: EventScene, report: Fired): Index {
  const earlier = fired
    .slice(0, fired.indexOf(report))
    .filter(({ rule, verdict }) => rule === 'CM-1' && verdict === 'acted');
  return earlier.at(-1)?.facts['to'] ?? before.volatile.commitIndex;
}

/** Whether a server asks old and new members, be it as one group. */
const asksAll = ({ options }: EventScene): boolean => decidersOf(options.rules).includes(OLD);
const decidersOf = (by: Rules): readonly ServerId[] => by.groups({ voters: [2], outgoing: [OLD], learners: [] }).flat();
const OLD = 1;

/** How the same votes, answers or copies count with the published rule, where that decides otherwise. */
function missed(scene: EventScene, published: Partial<Rules>): Facts | undefined {
  const tally = tallyOf(scene);
  if (tally === null) return undefined;
  const members = configurationUsedFor(scene, tally.index);
  const count = (by: Rules): QuorumCount =>
    countQuorum(tally.slots, tally.least, by.groups(members), scene.before.id, by);
  const would = count({ ...scene.options.rules, ...published });
  if (hasQuorum(count(scene.options.rules)) === hasQuorum(would)) return undefined;
  if (hasQuorum(would)) return { enough: 1 };
  const { agreed, group } = would;
  return { agreed, of: (group === 1 ? members.outgoing : members.voters).length, outgoing: group };
}

interface Tally {
  readonly slots: readonly number[];
  /** From this number on a slot counts. */
  readonly least: number;
  /** The entry that is judged; 0 where it is no entry. */
  readonly index: Index;
}

/** What was counted in the event; null where nothing was. */
function tallyOf(scene: EventScene): Tally | null {
  const { before, after } = scene;
  const leader = leaderRoleIn(after) ?? leaderRoleIn(before);
  const copies = reportOf(scene, 'CM-1')?.facts;
  const index = copies?.['to'] ?? copies?.['index'];
  if (leader !== null && index !== undefined) return { slots: matchIndexesIn(scene), least: index, index };
  if (leader !== null && reportOf(scene, 'CQ-1') !== undefined) {
    const { heard } = extrasIn(leaderRoleIn(before)!);
    return {
      slots: leader.matchIndex.map((_, id) => (id === before.id || heard.includes(id) ? 1 : 0)),
      least: 1,
      index: 0,
    };
  }
  const isVote = reportOf(scene, 'EL-3') !== undefined || reportOf(scene, 'PV-4') !== undefined;
  return isVote ? { slots: ballotsIn(scene), least: 1, index: 0 } : null;
}

/** By server id: 1 for a yes. The one that has decided is no longer among those that its role keeps. */
function ballotsIn(scene: EventScene): readonly number[] {
  const { before, envelope, options } = scene;
  const { body } = envelope ?? {};
  const answer = body?.type === 'RequestVoteResponse' || body?.type === 'PreVoteResponse' ? body : null;
  const isNew =
    answer === null && ['EL-1', 'EL-4', 'PV-1'].some((rule) => reportOf(scene, rule as RuleId) !== undefined);
  const { role } = before.volatile;
  const earlier = !isNew && (role.name === 'candidate' || role.name === 'preCandidate') ? role.votes : [];
  const from = answer === null ? before.id : envelope!.from;
  const slots = Array.from({ length: Math.max(earlier.length, from + 1) }, (_, id) => (earlier[id] === 1 ? 1 : 0));
  slots[from] = options.rules.ballot(earlier[from] ?? 0, answer === null || answer.voteGranted) === 1 ? 1 : 0;
  return slots;
}
