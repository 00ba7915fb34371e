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
const TRIGGER_COMMANDS: ReadonlySet<CommandName> = new Set(['deliver', 'timeout', 'heartbeat', 'completeWrite']);

/** Describes the most relevant happening of the event. */
export function sentenceOf(row: EventRow): Sentence {
  const [firstHappening] = row.happenings;
  if (firstHappening === undefined)
    return { headline: nothingChanges(row.server), reason: [], rule: '', mark: 'hollow' };
  // `was` is the server's role before it adopted the term.
  const stepDown = row.happenings.find((happening) => happening.what === 'adoptsTerm' && happening.was === 'leader');
  const sentence = sentenceOfHappening(firstHappening, row);
  if (
    // A `commanded` happening is a user's command, and its `refusal` is null if the command was accepted.
    firstHappening.what === 'commanded' &&
    firstHappening.refusal === null &&
    TRIGGER_COMMANDS.has(firstHappening.name)
  ) {
    // The effect of the action is more informative than its general description.
    const [, effect] = sentencesOf(row);
    return effect === undefined
      ? sentence
      : { ...sentence, reason: say`${effect.headline}.`, rule: effect.rule || sentence.rule };
  }
  if (stepDown === undefined || firstHappening.what === 'commanded' || firstHappening.what === 'violates')
    return sentence;
  // A leader that sees a higher term steps down, which matters more than anything else it does with the message.
  // If it also deletes entries, the headline mentions both.
  return firstHappening.what === 'removes'
    ? { ...sentence, headline: stepsDownAndRemoves(row.server, firstHappening.first, firstHappening.last) }
    : sentenceOfHappening(stepDown, row);
}

/** Describes every happening of the event, the most relevant first. */
export const sentencesOf = (row: EventRow): readonly Sentence[] =>
  row.happenings.map((happening) => sentenceOfHappening(happening, row));

/** Joins the headline and the reason, with a colon if the result is one sentence with no other colon. */
export function spokenSentence({ headline, reason }: Sentence): RichText {
  if (reason.length === 0) return say`${headline}.`;
  const joinedText = say`${headline}: ${withPronoun(headline, reason) ?? lowercaseFirst(reason)}`;
  const text = plainText(joinedText);
  const isOneSentence = text.indexOf(':') === text.lastIndexOf(':') && !/\. /.test(text);
  return isOneSentence ? joinedText : say`${headline}. ${reason}`;
}

/** Replaces the reason's subject with "it" or "its" if that server is the headline's subject and its only server. */
function withPronoun(headline: RichText, [subject, followingText, ...rest]: RichText): RichText | undefined {
  if (typeof subject !== 'object' || !('server' in subject) || typeof followingText !== 'string') return undefined;
  const text = plainText(headline);
  if (!text.startsWith(`S${subject.server} `) || /.\b[SC]\d/.test(text)) return undefined;
  return say`it${followingText.replace(/^'s/, 's')}${rest}`;
}

const nothingChanges = (me: ServerId): RichText => (me === 0 ? say`Nothing changes` : say`Nothing changes at ${S(me)}`);

/**
 * Describes one happening. If a rule that decides the happening was broken, the rule's text replaces the normal reason.
 */
function sentenceOfHappening(happening: Happening, row: EventRow): Sentence {
  const { server: me, fired: ruleFirings } = row;
  const defaultSentence = normalSentence(happening, row);
  // Of the user's commands, only a restart involves a rule.
  if (happening.what === 'commanded' && happening.name !== 'restart') return defaultSentence;
  const brokenRule = ruleFirings.find(
    ({ rule, off: isRuleOff }) => isRuleOff && RULE_TEXT[rule]?.decidedHappenings?.includes(happening.what),
  );
  if (brokenRule === undefined) return defaultSentence;
  return {
    headline:
      happening.what === 'learnsCommit'
        ? treatsAsCommitted(me, happening.first, happening.last)
        : defaultSentence.headline,
    reason: fillTemplate(RULE_TEXT[brokenRule.rule]?.broken, me, brokenRule.facts) ?? defaultSentence.reason,
    rule: brokenRule.rule,
    mark: defaultSentence.mark,
  };
}

function normalSentence(happening: Happening, { server: me, fired: ruleFirings, kind }: EventRow): Sentence {
  // TypeScript cannot tell that the writer for `happening.what` accepts `happening`.
  const writeSentence = SENTENCES[happening.what] as (
    happening: Happening,
    me: ServerId,
    context: SentenceContext,
  ) => Sentence;
  const reasonFor: SentenceContext['reasonFor'] = ({ rule, facts }, sender) =>
    fillTemplate(RULE_TEXT[rule]?.reason, me, { ...facts, sender }) ??
    say`The rule “${RULES[rule].name}” does not allow it.`;
  return writeSentence(happening, me, { fired: ruleFirings, reasonFor, isForced: kind === 'command' });
}
