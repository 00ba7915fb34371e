/** Text for client sessions (diss. §6.3). */
import { pluralize } from '../../sim/util/english.ts';
import { S, say } from '../core/parts.ts';
import { commandName, ruleIsOff } from '../core/phrases.ts';
import { type RuleNarrations, template } from '../core/rule-templates.ts';
import { hollowMarkSentence, type SentenceWriters, solidMarkSentence } from '../core/sentence.ts';

export const SESSION_SENTENCES = {
  opensSession: ({ session }, me) =>
    solidMarkSentence('CL-2', say`${S(me)} opens session ${session}`, say`Entry ${session} registers a new client.`),
  expiresSession: ({ session }, me) =>
    solidMarkSentence(
      'CL-5',
      say`${S(me)} expires session ${session}`,
      say`The session table is full, and session ${session} is the least recently used.`,
    ),
  skipsCommand: ({ index, command, session, rule }, me) => {
    const why = {
      'CL-3': `Entry ${index} is a duplicate of an earlier command in session ${session}.`,
      'CL-4': `Session ${session} has expired, so the state machine cannot tell whether entry ${index} is a duplicate.`,
      'CL-7': `The client in session ${session} is no longer waiting for the command in entry ${index}.`,
    };
    return hollowMarkSentence(
      rule,
      say`${S(me)} does not execute ${commandName(command)}${rule === 'CL-3' ? ' again' : ''}`,
      [why[rule]],
    );
  },
} satisfies Partial<SentenceWriters>;

const SERIAL = ['clientId', 'sequenceNum'] as const;

export const SESSION_RULE_TEXT: RuleNarrations = {
  'CL-2': {
    acted: template(
      ['clientId'],
      (me, id) => say`Entry ${id} registers a new client, so ${S(me)} opens session ${id}.`,
    ),
  },
  'CL-3': {
    acted: template(
      SERIAL,
      (me, id, number) =>
        say`Sequence number ${number} is new in session ${id}, so ${S(me)} executes the command and saves the response.`,
    ),
    refused: template(
      SERIAL,
      (me, id, number) =>
        say`Session ${id} already has a saved response for sequence number ${number}, so ${S(me)} does not execute the command again.`,
    ),
    broken: template(
      SERIAL,
      (me, id, number) =>
        say`${S(me)} leaves the session ID (${id}) and the sequence number (${number}) out of the log entry. ${ruleIsOff('executesRepeats')}`,
    ),
    decides: ['appendsCommand'],
  },
  'CL-4': {
    refused: template(
      SERIAL,
      (me, id, number) =>
        say`Session ${id} has expired and its saved responses are gone, so ${S(me)} does not execute the command with sequence number ${number}.`,
    ),
  },
  'CL-5': {
    acted: template(
      ['clientId', 'most'],
      (me, id, most) =>
        say`${S(me)} keeps at most ${pluralize(most, 'session', 'sessions')}, so it expires session ${id}, the least recently used one.`,
    ),
  },
  'CL-7': {
    refused: template(
      SERIAL,
      (me, id, number) =>
        say`The client in session ${id} is no longer waiting for the command with sequence number ${number}, so ${S(me)} does not execute it.`,
    ),
  },
};
