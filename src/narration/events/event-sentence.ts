/** Describes an event: chooses its most relevant happening, and lets the happening's feature write the sentence. */
import type { Happening } from '../../history/describe/happening.ts';
import type { EventRow, RuleReport } from '../../history/describe/types.ts';
import type { ServerId } from '../../raft/core/types.ts';
import type { CommandName } from '../../sim/index.ts';
import { lowercaseFirst, plainText, type RichText, S, say } from '../core/parts.ts';
import { fillTemplate } from '../core/rule-templates.ts';
import type { Sentence, SentenceContext } from '../core/sentence.ts';
import { stepsDownAndRemoves, treatsAsCommitted } from '../replication/follower.ts';
import { RULE_TEXT, SENTENCES } from './features.ts';

/** Acts that make an event happen now which would have come by itself, or not. */
const BRING_ABOUT: ReadonlySet<CommandName> = new Set(['deliver', 'timeout', 'heartbeat', 'completeWrite']);

/** The most telling thing about the event, in words. */
export function sentenceOf(row: EventRow): Sentence {
  const [first] = row.happenings;
  if (first === undefined) return { headline: nothingChanges(row.server), reason: [], rule: '', mark: 'hollow' };
  const deposed = row.happenings.find((h) => h.what === 'adoptsTerm' && h.was === 'leader');
  const told = sentenceOfHappening(first, row.server, row.fired);
  if (first.what === 'commanded' && first.refusal === null && BRING_ABOUT.has(first.name)) {
    // What the reader made happen tells more than what such an act is good for.
    const [, effect] = sentencesOf(row);
    return effect === undefined ? told : { ...told, reason: say`${effect.headline}.`, rule: effect.rule || told.rule };
  }
  if (deposed === undefined || first.what === 'commanded' || first.what === 'violates') return told;
  // A leader that learns of a newer term loses its office by that, whatever else it does with the message; what it
  // loses of its log in the same moment is told with it.
  return first.what === 'removes'
    ? { ...told, headline: stepsDownAndRemoves(row.server, first.first, first.last) }
    : sentenceOfHappening(deposed, row.server, row.fired);
}

/** Everything that the event meant, most telling first. */
export const sentencesOf = (row: EventRow): readonly Sentence[] =>
  row.happenings.map((happening) => sentenceOfHappening(happening, row.server, row.fired));

/** Headline and reason in one breath where that stays within 16 words: "S3 refuses S2: it has voted for S4." */
export function spokenSentence({ headline, reason }: Sentence): RichText {
  if (reason.length === 0) return say`${headline}.`;
  const whole = say`${headline}: ${lowercaseFirst(reason)}`;
  const text = plainText(whole);
  const short = text.split(' ').length <= 16 && text.indexOf(':') === text.lastIndexOf(':') && !/\. /.test(text);
  return short ? whole : say`${headline}. ${reason}`;
}

const nothingChanges = (me: ServerId): RichText => (me === 0 ? say`Nothing changes` : say`Nothing changes at ${S(me)}`);

/** If a rule that decides the happening was broken, that replaces the usual reason. */
function sentenceOfHappening(h: Happening, me: ServerId, fired: readonly RuleReport[]): Sentence {
  const usual = usualSentence(h, me, fired);
  // Of the user's commands, only a restart involves a rule.
  if (h.what === 'commanded' && h.name !== 'restart') return usual;
  const broken = fired.find(({ rule, off }) => off && RULE_TEXT[rule]?.decides?.includes(h.what));
  if (broken === undefined) return usual;
  return {
    headline: h.what === 'learnsCommit' ? treatsAsCommitted(me, h.first, h.last) : usual.headline,
    reason: fillTemplate(RULE_TEXT[broken.rule]?.broken, me, broken.facts) ?? usual.reason,
    rule: broken.rule,
    mark: usual.mark,
  };
}

function usualSentence(h: Happening, me: ServerId, fired: readonly RuleReport[]): Sentence {
  // TypeScript cannot tell that the writer for `h.what` accepts `h`.
  const write = SENTENCES[h.what] as (happening: Happening, me: ServerId, context: SentenceContext) => Sentence;
  const reasonFor: SentenceContext['reasonFor'] = ({ rule, facts }, sender) =>
    fillTemplate(RULE_TEXT[rule]?.reason, me, { ...facts, sender }) ?? say`Rule ${rule} does not allow it.`;
  return write(h, me, { fired, reasonFor });
}
