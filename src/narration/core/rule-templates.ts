/** The text that a feature declares for each of its rules, as templates over the values that the rule looked at. */
import type { Happening } from '../../history/describe/happening.ts';
import type { RuleId } from '../../raft/catalog/index.ts';
import type { Facts } from '../../raft/core/reports.ts';
import type { ServerId } from '../../raft/core/types.ts';
import type { RichText } from './parts.ts';

/** The facts that the text mentions, by name, and the text made from their values in that order. */
export interface RuleTemplate {
  readonly facts: readonly string[];
  readonly say: (me: ServerId, ...values: readonly number[]) => RichText;
}

type Say<Names extends readonly string[]> = (me: ServerId, ...values: { [K in keyof Names]: number }) => RichText;

/** The names come first, so that the sentence has as many values as were named. */
export const template = <const Names extends readonly string[]>(
  facts: Names,
  tell: Say<Names>,
): readonly RuleTemplate[] => [{ facts, say: tell as RuleTemplate['say'] }];

/** In each list of templates, the first one whose facts were all reported is used. */
export interface RuleNarration {
  /** The rule with its values, as the Rules panel shows it. */
  readonly acted?: readonly RuleTemplate[];
  readonly refused?: readonly RuleTemplate[];
  /** Why the rule rejected a message, as the Events list shows it. May use the extra fact `sender`. */
  readonly reason?: readonly RuleTemplate[];
  /** The earlier happenings that can explain a rejection, most relevant first. */
  readonly rejectedAfter?: readonly Happening['what'][];
  /** What a server did against the rule while the rule was off. */
  readonly broken?: readonly RuleTemplate[];
  /** The happenings that the rule decides. If it was broken, `broken` replaces their reason. */
  readonly decides?: readonly Happening['what'][];
}

export type RuleNarrations = Readonly<Partial<Record<RuleId, RuleNarration>>>;

/** The happenings that show that a server heard from its leader. */
export const LEADER_CONTACT: readonly Happening['what'][] = [
  'hearsHeartbeat',
  'followsLeader',
  'stores',
  'hasAlready',
  'takesPart',
];

/** Undefined if no template has all its facts. */
export function fillTemplate(
  templates: readonly RuleTemplate[] = [],
  me: ServerId,
  facts: Facts,
): RichText | undefined {
  const known = templates.find((one) => one.facts.every((name) => facts[name] !== undefined));
  return known?.say(me, ...known.facts.map((name) => facts[name]!));
}
