/** Describes an event: chooses its most relevant happening, and lets the happening's feature write the sentence. */
import type { Happening } from '../../history/describe/happening.ts';
import type { EventRow } from '../../history/describe/types.ts';
import { RULES } from '../../raft/catalog/index.ts';
import type { ServerId } from '../../raft/core/types.ts';
import type { CommandName } from '../../sim/index.ts';
import { lowercaseFirst, plainText, type RichText, S, say } from '../core/parts.ts';
import { fillTemplate } from '../core/rule-templates.ts';
import type { Sentence, SentenceContext } from '../core/sentence.ts';
import { stepsDownAndRemoves, treatsAsCommitted } from '../replication/follower.ts';
import { RULE_TEXT, SENTENCES } from './features.ts';

/** Actions that trigger an event that could also have happened by itself. */
const BRING_ABOUT: ReadonlySet<CommandName> = new Set(['deliver', 'timeout', 'heartbeat', 'completeWrite']);

/** Describes the most relevant happening of the event. */
export function sentenceOf(row: EventRow): Sentence {
  const [first] = row.happenings;
  if (first === undefined) return { headline: nothingChanges(row.server), reason: [], rule: '', mark: 'hollow' };
  const deposed = row.happenings.find((h) => h.what === 'adoptsTerm' && h.was === 'leader');
  const told = sentenceOfHappening(first, row);
  if (first.what === 'commanded' && first.refusal === null && BRING_ABOUT.has(first.name)) {
    // The effect of the action is more informative than its general description.
    const [, effect] = sentencesOf(row);
    return effect === undefined ? told : { ...told, reason: say`${effect.headline}.`, rule: effect.rule || told.rule };
  }
  if (deposed === undefined || first.what === 'commanded' || first.what === 'violates') return told;
  // A leader that sees a higher term steps down, which matters more than anything else it does with the message.
  // If it also deletes entries, the headline mentions both.
  return first.what === 'removes'
    ? { ...told, headline: stepsDownAndRemoves(row.server, first.first, first.last) }
    : sentenceOfHappening(deposed, row);
}

/** Describes every happening of the event, the most relevant first. */
export const sentencesOf = (row: EventRow): readonly Sentence[] =>
  row.happenings.map((happening) => sentenceOfHappening(happening, row));

/** Joins the headline and the reason, with a colon if the result is one sentence with no other colon. */
export function spokenSentence({ headline, reason }: Sentence): RichText {
  if (reason.length === 0) return say`${headline}.`;
  const whole = say`${headline}: ${withPronoun(headline, reason) ?? lowercaseFirst(reason)}`;
  const text = plainText(whole);
  const isOneSentence = text.indexOf(':') === text.lastIndexOf(':') && !/\. /.test(text);
  return isOneSentence ? whole : say`${headline}. ${reason}`;
}

/** Replaces the reason's subject with "it" or "its" if that server is the headline's subject and its only server. */
function withPronoun(headline: RichText, [subject, next, ...rest]: RichText): RichText | undefined {
  if (typeof subject !== 'object' || !('server' in subject) || typeof next !== 'string') return undefined;
  const text = plainText(headline);
  if (!text.startsWith(`S${subject.server} `) || /.\b[SC]\d/.test(text)) return undefined;
  return say`it${next.replace(/^'s/, 's')}${rest}`;
}

const nothingChanges = (me: ServerId): RichText => (me === 0 ? say`Nothing changes` : say`Nothing changes at ${S(me)}`);

/** If a rule that decides the happening was broken, that replaces the usual reason. */
function sentenceOfHappening(h: Happening, row: EventRow): Sentence {
  const { server: me, fired } = row;
  const usual = usualSentence(h, row);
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

function usualSentence(h: Happening, { server: me, fired, kind }: EventRow): Sentence {
  // TypeScript cannot tell that the writer for `h.what` accepts `h`.
  const write = SENTENCES[h.what] as (happening: Happening, me: ServerId, context: SentenceContext) => Sentence;
  const reasonFor: SentenceContext['reasonFor'] = ({ rule, facts }, sender) =>
    fillTemplate(RULE_TEXT[rule]?.reason, me, { ...facts, sender }) ??
    say`The rule “${RULES[rule].name}” does not allow it.`;
  return write(h, me, { fired, reasonFor, isForced: kind === 'command' });
}
