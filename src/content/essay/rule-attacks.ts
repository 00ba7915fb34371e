/** The attack that each rule prevents: the one from its section, with all five other rules on. */
import { ESSAY_RULES } from './rules.ts';
import { SECTIONS } from './sections.ts';
import type { SaleBoard } from './types.ts';

export interface RuleAttack {
  readonly board: SaleBoard;
  /** Describes the position before the first move. */
  readonly intro: string;
}

const INTROS = [
  'S1 has sold seat 1 to Ana without asking anyone. Its copies are late.',
  'S1 has booked seat 1 for Ana. S2 has since won an election, and nobody has told S1.',
  'S1 and S3 are both candidates for term 1. Each needs S2’s vote.',
  'Ben has the ticket for seat 1, but S1 still has Ana there. S3 has booked seat 2 for Cy.',
  'Ana has her ticket, but S3 has not received her booking.',
  'S1 leads term 3, with Ana’s booking from term 1. S2 has Ben’s from term 2.',
];

export const RULE_ATTACKS: readonly RuleAttack[] = ESSAY_RULES.map(({ disabledRules }, i) => ({
  board: { ...SECTIONS[i]!.board, disabledRules },
  intro: INTROS[i]!,
}));
