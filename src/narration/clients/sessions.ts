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
    const reasons = {
      'CL-3': `Entry ${index} is a duplicate of an earlier command in session ${session}.`,
      'CL-4': `Session ${session} has expired, so the state machine cannot tell whether entry ${index} is a duplicate.`,
      'CL-7': `The client in session ${session} is no longer waiting for the result of the command in entry ${index}.`,
    };
    return hollowMarkSentence(
      rule,
      say`${S(me)} does not execute ${commandName(command)}${rule === 'CL-3' ? ' again' : ''}`,
      [reasons[rule]],
    );
  },
} satisfies Partial<SentenceWriters>;

const SESSION_FACTS = ['clientId', 'sequenceNum'] as const;

/**
 * The text for each rule id: when the rule applies (`acted`), when it rejects something (`refused`) and when it is
 * turned off (`broken`). A template names the reported values that it needs, and `me` is the server.
 * `decidedHappenings` are the kinds of event that show the `broken` text as their reason.
 */
export const SESSION_RULE_TEXT: RuleNarrations = {
  'CL-2': {
    acted: template(
      ['clientId'],
      (me, sessionId) => say`Entry ${sessionId} registers a new client, so ${S(me)} opens session ${sessionId}.`,
    ),
  },
  'CL-3': {
    acted: template(
      SESSION_FACTS,
      (me, sessionId, sequenceNumber) =>
        say`Sequence number ${sequenceNumber} is new in session ${sessionId}, so ${S(me)} executes the command and saves the response.`,
    ),
    refused: template(
      SESSION_FACTS,
      (me, sessionId, sequenceNumber) =>
        say`Session ${sessionId} already has a saved response for sequence number ${sequenceNumber}, so ${S(me)} does not execute the command again.`,
    ),
    broken: template(
      SESSION_FACTS,
      (me, sessionId, sequenceNumber) =>
        say`The log entry should include the session ID (${sessionId}) and the sequence number (${sequenceNumber}), but ${S(me)} leaves them out. ${ruleIsOff('executesRepeats')}`,
    ),
    decidedHappenings: ['appendsCommand'],
  },
  'CL-4': {
    refused: template(
      SESSION_FACTS,
      (me, sessionId, sequenceNumber) =>
        say`Session ${sessionId} has expired and its saved responses are gone, so ${S(me)} does not execute the command with sequence number ${sequenceNumber}.`,
    ),
  },
  'CL-5': {
    acted: template(
      ['clientId', 'most'],
      (me, sessionId, maxSessions) =>
        say`${S(me)} keeps at most ${pluralize(maxSessions, 'session', 'sessions')}, so it expires session ${sessionId}, the least recently used one.`,
    ),
  },
  'CL-7': {
    refused: template(
      SESSION_FACTS,
      (me, sessionId, sequenceNumber) =>
        say`The client in session ${sessionId} is no longer waiting for the command with sequence number ${sequenceNumber}, so ${S(me)} does not execute it.`,
    ),
  },
};
