import type { RuleId } from '../../raft/catalog/index.ts';
import type { RichText } from './parts.ts';

/** What happened, and why. */
export interface HeadlineAndReason {
  readonly headline: RichText;
  readonly reason: RichText;
}

export const pair = (headline: RichText, reason: RichText = []): HeadlineAndReason => ({ headline, reason });

/** solid: it happened; hollow: it was tested and refused; fault: someone or something broke it; act: the reader did it. */
export type SentenceMark = 'solid' | 'hollow' | 'fault' | 'act';
/** What stands at the right of the row: the rule that acted or refused, or who else did it. */
export type SentenceRule = RuleId | 'you' | LostRule | '';
type LostRule = 'cut' | 'lost' | 'slow';

export interface Sentence {
  /** What happened, without a full stop: "S3 refuses S2". */
  readonly headline: RichText;
  /** Why, as a sentence of its own; empty where there is nothing to add. */
  readonly reason: RichText;
  readonly rule: SentenceRule;
  readonly mark: SentenceMark;
}

export const solid = (pair: HeadlineAndReason, rule: SentenceRule): Sentence => ({ ...pair, rule, mark: 'solid' });
export const hollow = (pair: HeadlineAndReason, rule: SentenceRule): Sentence => ({ ...pair, rule, mark: 'hollow' });
