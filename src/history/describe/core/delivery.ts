/** A message at a server, and what all kinds of messages have in common. */
import type { Fired } from '../../../raft/core/reports.ts';
import type { RuleId } from '../../../raft/catalog/index.ts';
import type { Index, Options, Server, ServerId } from '../../../raft/core/types.ts';
import type { Happening } from '../happening.ts';
import { quorumGroupOf, groupField, nonVoterField } from './quorum-groups.ts';
import { leaderRoleIn } from './scene.ts';

/** Who was handed what: the states before and after, and the reports of the rules. */
export interface MessageDelivery {
  readonly from: ServerId;
  readonly before: Server;
  readonly after: Server;
  readonly fired: readonly Fired[];
  readonly options: Options;
}

export function followsLeader({ before, after }: MessageDelivery, leader: ServerId, term: number): Happening[] {
  const was = before.volatile.role.name;
  const newly = before.volatile.leaderId !== leader && after.volatile.leaderId === leader;
  if (was === 'leader' || (was === 'follower' && !newly)) return [];
  return after.volatile.role.name === 'follower' ? [{ what: 'followsLeader', leader, term, was }] : [];
}

/** The message changed nothing here: the rule that refused it says why; TM-1 alone means it only brought a term. */
export function ignored(here: MessageDelivery): Happening[] {
  const refusal = here.fired.find(({ verdict }) => verdict === 'refused');
  if (refusal === undefined) return [];
  return [{ what: 'ignores', from: here.from, rule: refusal.rule, facts: refusal.facts }];
}

export function rejectionBy({ fired }: MessageDelivery, ...rules: RuleId[]): Fired | null {
  return fired.find(({ rule, verdict }) => verdict === 'refused' && rules.includes(rule)) ?? null;
}

/** LT-3: with this answer the successor's log is level, so its leader lets it lead. */
export const letsLead = ({ fired, from }: MessageDelivery): Happening[] =>
  fired.some(({ rule }) => rule === 'LT-3') ? [{ what: 'letsLead', to: from }] : [];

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
