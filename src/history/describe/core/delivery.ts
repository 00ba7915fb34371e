/** Helpers shared by the descriptions of all message deliveries. */
import type { RuleId } from '../../../raft/catalog/index.ts';
import type { Fired } from '../../../raft/core/reports.ts';
import type { Options, Server, ServerId } from '../../../raft/core/types.ts';
import type { Happening } from '../happening.ts';

/** The sender of a delivered message, the receiver's state before and after, and the rules that fired. */
export interface MessageDelivery {
  readonly from: ServerId;
  readonly before: Server;
  readonly after: Server;
  readonly fired: readonly Fired[];
  readonly options: Options;
}

export function followsLeader({ before, after }: MessageDelivery, leader: ServerId, term: number): Happening[] {
  const previousRole = before.volatile.role.name;
  const isNewLeader = before.volatile.leaderId !== leader && after.volatile.leaderId === leader;
  if (previousRole === 'leader' || (previousRole === 'follower' && !isNewLeader)) return [];
  return after.volatile.role.name === 'follower' ? [{ what: 'followsLeader', leader, term, was: previousRole }] : [];
}

/** Describes an ignored message by the rule that rejected it. Returns nothing if the message only updated the term. */
export function ignoredMessageHappenings(delivery: MessageDelivery): Happening[] {
  const rejection = delivery.fired.find(({ verdict }) => verdict === 'refused');
  if (rejection === undefined) return [];
  return [{ what: 'ignores', from: delivery.from, rule: rejection.rule, facts: rejection.facts }];
}

export function rejectionBy({ fired }: MessageDelivery, ...rules: RuleId[]): Fired | null {
  return fired.find(({ rule, verdict }) => verdict === 'refused' && rules.includes(rule)) ?? null;
}
