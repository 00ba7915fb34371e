import type { RuleId } from '../raft/rule-ids.ts';
import type { Parts } from './parts.ts';

/** What happened, and why. */
export interface Pair {
  readonly headline: Parts;
  readonly reason: Parts;
}

export const pair = (headline: Parts, reason: Parts = []): Pair => ({ headline, reason });

/** solid: it happened; hollow: it was tested and refused; fault: someone or something broke it; act: the reader did it. */
export type SentenceMark = 'solid' | 'hollow' | 'fault' | 'act';
/** What stands at the right of the row: the rule that acted or refused, or who else did it. */
export type SentenceRule = RuleId | 'you' | LostRule | '';
type LostRule = 'cut' | 'lost' | 'slow';

export interface Sentence {
  /** What happened, without a full stop: "S3 refuses S2". */
  readonly headline: Parts;
  /** Why, as a sentence of its own; empty where there is nothing to add. */
  readonly reason: Parts;
  readonly rule: SentenceRule;
  readonly mark: SentenceMark;
}

export const solid = (pair: Pair, rule: SentenceRule): Sentence => ({ ...pair, rule, mark: 'solid' });
export const hollow = (pair: Pair, rule: SentenceRule): Sentence => ({ ...pair, rule, mark: 'hollow' });
