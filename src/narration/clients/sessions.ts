/** Text for client sessions (diss. §6.3). */
import { plural } from '../../sim/util/english.ts';
import { S, say } from '../core/parts.ts';
import { RULE_IS_OFF } from '../core/phrases.ts';
import { type RuleNarrations, template } from '../core/rule-templates.ts';
import { hollowMarkSentence, type SentenceWriters, solidMarkSentence } from '../core/sentence.ts';

export const SESSION_SENTENCES = {
  opensSession: ({ session }, me) =>
    solidMarkSentence('CL-2', say`${S(me)} opens session ${session}`, say`Entry ${session} registers a client.`),
  expiresSession: ({ session }, me) =>
    solidMarkSentence(
      'CL-5',
      say`${S(me)} lets session ${session} expire`,
      say`A new one needs room, and this one was used longest ago.`,
    ),
  skipsCommand: ({ index, command, session, rule }, me) => {
    const why = {
      'CL-3': `Entry ${index} repeats a command of session ${session}.`,
      'CL-4': `Session ${session} has expired, so nobody can tell if entry ${index} is a repeat.`,
      'CL-7': `The client of session ${session} no longer waits for entry ${index}.`,
    };
    return hollowMarkSentence(rule, say`${S(me)} does not execute ${command}${rule === 'CL-3' ? ' again' : ''}`, [
      why[rule],
    ]);
  },
} satisfies Partial<SentenceWriters>;

const SERIAL = ['clientId', 'sequenceNum'] as const;

export const SESSION_RULE_TEXT: RuleNarrations = {
  'CL-2': {
    acted: template(['clientId'], (me, id) => say`Entry ${id} registers a client. So ${S(me)} opens session ${id}.`),
  },
  'CL-3': {
    acted: template(
      SERIAL,
      (me, id, number) =>
        say`Command ${number} of session ${id} is new. So ${S(me)} executes it and stores the answer.`,
    ),
    refused: template(
      SERIAL,
      (me, id, number) =>
        say`Command ${number} of session ${id} has an answer already. So ${S(me)} does not execute it again.`,
    ),
    broken: template(
      ['clientId', 'sequenceNum'],
      (me, id, number) => say`${S(me)} does not note that this is command ${number} of session ${id}. ${RULE_IS_OFF}`,
    ),
    decides: ['takesCommand'],
  },
  'CL-4': {
    refused: template(
      SERIAL,
      (me, id, number) =>
        say`Session ${id} has expired, and its answers with it. So ${S(me)} does not execute its command ${number}.`,
    ),
  },
  'CL-5': {
    acted: template(
      ['clientId', 'most'],
      (me, id, most) =>
        say`${S(me)} keeps ${most} ${plural(most, 'session', 'sessions')} at most. Session ${id} was used longest ago, so it expires.`,
    ),
  },
  'CL-7': {
    refused: template(
      SERIAL,
      (me, id, number) =>
        say`The client of session ${id} no longer waits for command ${number}. So ${S(me)} does not execute it.`,
    ),
  },
};
