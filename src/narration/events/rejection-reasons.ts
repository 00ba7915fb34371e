/** Why something was refused, from the rule that refused and the values it looked at (`refused(...)` in `raft`). */
import type { Facts } from '../../raft/core/reports.ts';
import type { ServerId } from '../../raft/core/types.ts';
import type { HappeningOf as Of } from '../../history/describe/happening.ts';
import type { RichText } from '../core/parts.ts';
import type { Words } from './event-text.ts';

export function whyVoteRefused({ rule, facts, candidate }: Of<'refusesVote'>, me: ServerId, words: Words): RichText {
  const { because } = words;
  switch (rule) {
    case 'RV-1':
      return from(facts, ['term', 'currentTerm'], because.termOver) ?? because.rule(rule);
    case 'RV-2':
      return (
        from(facts, ['votedFor', 'term'], (votedFor, term) => because.votedFor(me, votedFor, term)) ??
        because.rule(rule)
      );
    case 'RV-3':
      return (
        from(
          facts,
          ['lastLogTerm', 'lastLogIndex', 'ownLastLogTerm', 'ownLastLogIndex'],
          (term, index, ownTerm, ownIndex) =>
            term === ownTerm
              ? because.logShorter(candidate, index, me, ownIndex)
              : because.logOlder(candidate, term, me, ownTerm),
        ) ?? because.rule(rule)
      );
    default:
      return because.rule(rule);
  }
}

export function whyPreVoteRefused(
  { rule, facts, ...asked }: Of<'refusesPreVote'>,
  me: ServerId,
  words: Words,
): RichText {
  if (rule === 'RV-3') return whyVoteRefused({ ...asked, what: 'refusesVote', rule, facts }, me, words);
  const { currentTerm = 0, term = 0, leaderId, votedFor = 0 } = facts;
  if (leaderId !== undefined) return words.hasLeader(me, leaderId);
  return term < currentTerm ? words.termBegun(term, currentTerm) : words.because.votedFor(me, votedFor, term);
}

export function whyEntriesRefused({ rule, facts }: Of<'refusesEntries'>, { because }: Words): RichText {
  switch (rule) {
    case 'AE-1':
    case 'SN-4':
      return from(facts, ['term', 'currentTerm'], because.termOver) ?? because.rule(rule);
    case 'AE-2':
      return (
        from(facts, ['prevLogIndex', 'prevLogTerm', 'ownTerm', 'ownLastIndex'], (index, term, ownTerm, ownLast) =>
          index > ownLast ? because.nothingAt(index) : because.otherTermAt(index, ownTerm, term),
        ) ?? because.rule(rule)
      );
    case 'RO-2':
      return from(facts, ['term'], because.leadsItself) ?? because.rule(rule);
    default:
      return because.rule(rule);
  }
}

export function whyIgnored({ rule, facts, from: sender }: Of<'ignores'>, { because, answersInVain }: Words): RichText {
  switch (rule) {
    case 'MC-8':
      return answersInVain(sender);
    case 'TM-3':
      return (
        from(facts, ['term', 'currentTerm'], (term, currentTerm) =>
          term < currentTerm ? because.lateAnswer(term) : because.asksNoMore,
        ) ?? because.rule(rule)
      );
    case 'LR-5':
      return (
        from(facts, ['prevLogIndex', 'nextIndex'], (prev, next) =>
          prev === next - 1 ? because.confirmedBefore(prev) : because.oldAnswer,
        ) ?? because.oldAnswer
      );
    case 'RI-5':
      return because.asksNoMore;
    case 'CM-3':
      return because.knowsMore;
    case 'SN-5':
      return facts['received'] === undefined ? because.laterPart : because.noNextPart;
    case 'LT-3':
      return because.followsNoMore;
    case 'RO-2':
      return from(facts, ['term'], because.leadsItself) ?? because.rule(rule);
    default:
      return because.rule(rule);
  }
}

/** The sentence made from the named facts; undefined when one of them was not reported. */
function from(facts: Facts, names: readonly string[], say: (...values: number[]) => RichText): RichText | undefined {
  const values = names.map((name) => facts[name]);
  return values.every((value) => value !== undefined) ? say(...values) : undefined;
}
