/** The text that a feature declares for each of its rules, as templates over the values that the rule looked at. */
import type { Happening } from '../../history/describe/happening.ts';
import type { RuleId } from '../../raft/catalog/index.ts';
import type { Facts } from '../../raft/core/reports.ts';
import type { ServerId } from '../../raft/core/types.ts';
import type { RichText } from './parts.ts';

/** `facts` names the values that the text mentions, and `say` builds the text from those values, in the same order. */
export interface RuleTemplate {
  readonly facts: readonly string[];
  readonly say: (me: ServerId, ...values: readonly number[]) => RichText;
}

type TextBuilder<Names extends readonly string[]> = (
  me: ServerId,
  ...values: { [K in keyof Names]: number }
) => RichText;

/** Creates a template. The compiler infers the number of parameters of `write` from the names in `facts`. */
export const template = <const Names extends readonly string[]>(
  facts: Names,
  write: TextBuilder<Names>,
): readonly RuleTemplate[] => [{ facts, say: write as RuleTemplate['say'] }];

/** The text of one rule. In each list of templates, the first one whose facts were all reported is used. */
export interface RuleNarration {
  /**
   * The text in the Rules panel. `acted` is for when the rule applied, and `refused` for when it rejected something.
   */
  readonly acted?: readonly RuleTemplate[];
  readonly refused?: readonly RuleTemplate[];
  /** Why the rule rejected a message, as the Events list shows it. May use the extra fact `sender`. */
  readonly reason?: readonly RuleTemplate[];
  /** The earlier happenings that can explain a rejection, most relevant first. */
  readonly rejectionCauses?: readonly Happening['what'][];
  /** Describes how a server violated the rule while the rule was turned off. */
  readonly broken?: readonly RuleTemplate[];
  /** The happenings that the rule decides. If the rule was violated, the `broken` text replaces their reason. */
  readonly decidedHappenings?: readonly Happening['what'][];
}

export type RuleNarrations = Readonly<Partial<Record<RuleId, RuleNarration>>>;

/** The happenings that show that a server heard from its leader. */
export const LEADER_CONTACT: readonly Happening['what'][] = [
  'hearsHeartbeat',
  'followsLeader',
  'stores',
  'alreadyHasEntries',
  'receivesChunk',
];

/** Fills in the first template whose facts are all present. Returns undefined if there is no such template. */
export function fillTemplate(
  templates: readonly RuleTemplate[] = [],
  me: ServerId,
  facts: Facts,
): RichText | undefined {
  const match = templates.find((candidate) => candidate.facts.every((name) => facts[name] !== undefined));
  return match?.say(me, ...match.facts.map((name) => facts[name]!));
}
