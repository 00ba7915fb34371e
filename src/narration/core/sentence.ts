/** The description of one happening, as the Events list shows it. */
import type { Happening } from '../../history/describe/happening.ts';
import type { RuleReport } from '../../history/describe/types.ts';
import type { RuleId } from '../../raft/catalog/index.ts';
import type { ServerId } from '../../raft/core/types.ts';
import type { RichText } from './parts.ts';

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

export const solidMarkSentence = (rule: SentenceRule, headline: RichText, reason: RichText): Sentence => ({
  headline,
  reason,
  rule,
  mark: 'solid',
});
export const hollowMarkSentence = (rule: SentenceRule, headline: RichText, reason: RichText): Sentence => ({
  headline,
  reason,
  rule,
  mark: 'hollow',
});

/** The event that a happening belongs to. */
export interface SentenceContext {
  readonly fired: readonly RuleReport[];
  /** Why a rule rejected the message from `sender`, in the words of the feature that owns the rule. */
  readonly reasonFor: (rejection: Pick<RuleReport, 'rule' | 'facts'>, sender: ServerId) => RichText;
}

/**
 * One function for each kind of happening; `me` is the server at which it happened. Sentences are in the present tense and
 * the active voice, state one fact each, and have at most 16 words.
 */
export type SentenceWriters = {
  readonly [What in Happening['what']]: (
    happening: Happening & { readonly what: What },
    me: ServerId,
    context: SentenceContext,
  ) => Sentence;
};
