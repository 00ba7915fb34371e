/** Text for a client's command at a server (§5.3, §8): appended, redirected, or answered. */
import type { ServerId } from '../../raft/core/types.ts';
import { rejectionDuringTransfer } from '../availability/transfer.ts';
import { type RichText, S, say, T } from '../core/parts.ts';
import { commandName, clientRedirectText } from '../core/phrases.ts';
import { type RuleNarrations, template } from '../core/rule-templates.ts';
import { hollowMarkSentence, type SentenceWriters, solidMarkSentence } from '../core/sentence.ts';

export const notLeaderReasonText = (me: ServerId, leader: ServerId): RichText =>
  leader === 0
    ? say`It does not lead, and it knows no leader.`
    : say`${S(me)} does not lead. It takes ${S(leader)} for the leader.`;

export const REQUEST_SENTENCES = {
  takesCommand: ({ index, command, term, client }, me) =>
    command === ''
      ? solidMarkSentence(
          'EL-6',
          say`${S(me)} adds a no-op as entry ${index}`,
          say`A new leader begins with an entry of its own term.`,
        )
      : solidMarkSentence(
          'LR-1',
          say`${S(me)} takes ${commandName(command)} as entry ${index}`,
          say`C${client} asked, and ${S(me)} leads term ${T(term)}.`,
        ),
  redirectsClient: ({ client, leader, transferee }, me) =>
    transferee === undefined
      ? hollowMarkSentence(
          leader === 0 ? 'LR-1' : 'AE-9',
          clientRedirectText(me, client, leader),
          notLeaderReasonText(me, leader),
        )
      : rejectionDuringTransfer(clientRedirectText(me, client, leader), transferee),
  answersClient: ({ client, command, status, result }, me) => {
    if (status === 'unknown')
      return solidMarkSentence(
        'LR-2',
        say`${S(me)} cannot tell C${client} the fate of ${commandName(command)}`,
        say`It stopped leading before the entry was applied.`,
      );
    const answers = {
      applied: [`${command} is done`, 'The entry is applied, so the answer can stand.'],
      registered: [`its session is ${result}`, 'The entry that opens it is applied.'],
      repeated: [`${command} is done`, 'It repeats the answer that the session has stored.'],
      expired: [`${command} is refused`, 'It can no longer tell whether this is a repeat.'],
    } as const;
    const [answer, why] = answers[status];
    return solidMarkSentence('LR-2', say`${S(me)} answers C${client}: ${answer}`, [why]);
  },
} satisfies Partial<SentenceWriters>;

export const REQUEST_RULE_TEXT: RuleNarrations = {
  'LR-1': {
    acted: template(
      ['index', 'term'],
      (me, index, term) => say`${S(me)} leads term ${T(term)}. So it appends the command as entry ${index}.`,
    ),
    refused: template(['leaderId'], (me, leader) =>
      leader === 0
        ? say`${S(me)} does not lead and knows no leader. So it takes no command.`
        : say`${S(me)} follows ${S(leader)} and does not lead. So it takes no command.`,
    ),
  },
  'LR-2': {
    acted: template(
      ['index', 'lastApplied'],
      (me, index, applied) =>
        say`${S(me)} has applied all up to ${applied}. So the client of entry ${index} gets its answer.`,
    ),
  },
  'AE-9': {
    acted: template(
      ['leaderId'],
      (me, leader) => say`${S(me)} takes ${S(leader)} for the leader. So it sends the client there.`,
    ),
  },
};
