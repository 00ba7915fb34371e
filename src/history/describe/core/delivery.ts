/** A message delivered to a server, and what all kinds of messages have in common. */
import type { RuleId } from '../../../raft/catalog/index.ts';
import type { Fired } from '../../../raft/core/reports.ts';
import type { Options, Server, ServerId } from '../../../raft/core/types.ts';
import type { Happening } from '../happening.ts';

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
export function ignoredMessageHappenings(here: MessageDelivery): Happening[] {
  const refusal = here.fired.find(({ verdict }) => verdict === 'refused');
  if (refusal === undefined) return [];
  return [{ what: 'ignores', from: here.from, rule: refusal.rule, facts: refusal.facts }];
}

export function rejectionBy({ fired }: MessageDelivery, ...rules: RuleId[]): Fired | null {
  return fired.find(({ rule, verdict }) => verdict === 'refused' && rules.includes(rule)) ?? null;
}
