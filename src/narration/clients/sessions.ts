/**
 * Text for client sessions (diss. §6.3).
 *
 * `say` builds rich text, in which `S` marks a server. `decidedOutcomes` lists the outcomes whose reason is replaced by
 * the `whenDisabled` text if the rule was violated.
 */
import { pluralize } from '../../sim/util/english.ts';
import { S, say } from '../core/parts.ts';
import { commandName, disabledRuleNote } from '../core/phrases.ts';
import { type RuleNarrations, template } from '../core/rule-templates.ts';
import { rejectionSentence, type SentenceWriters, actionSentence } from '../core/sentence.ts';

export const SESSION_SENTENCES = {
  opensSession: ({ session }, me) =>
    actionSentence('CL-2', say`${S(me)} opens session ${session}`, say`Entry ${session} registers a new client.`),
  expiresSession: ({ session }, me) =>
    actionSentence(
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
    return rejectionSentence(
      rule,
      say`${S(me)} does not execute ${commandName(command)}${rule === 'CL-3' ? ' again' : ''}`,
      [reasons[rule]],
    );
  },
} satisfies Partial<SentenceWriters>;

const SESSION_FACTS = ['clientId', 'sequenceNum'] as const;

/** The text for each rule id. A template lists the reported facts that it needs, and `me` is the server. */
export const SESSION_RULE_TEXT: RuleNarrations = {
  'CL-2': {
    whenApplied: template(
      ['clientId'],
      (me, sessionId) => say`Entry ${sessionId} registers a new client, so ${S(me)} opens session ${sessionId}.`,
    ),
  },
  'CL-3': {
    whenApplied: template(
      SESSION_FACTS,
      (me, sessionId, sequenceNumber) =>
        say`Sequence number ${sequenceNumber} is new in session ${sessionId}, so ${S(me)} executes the command and saves the response.`,
    ),
    whenRejected: template(
      SESSION_FACTS,
      (me, sessionId, sequenceNumber) =>
        say`Session ${sessionId} already has a saved response for sequence number ${sequenceNumber}, so ${S(me)} does not execute the command again.`,
    ),
    whenDisabled: template(
      SESSION_FACTS,
      (me, sessionId, sequenceNumber) =>
        say`The log entry should include the session ID (${sessionId}) and the sequence number (${sequenceNumber}), but ${S(me)} leaves them out. ${disabledRuleNote('executesRepeats')}`,
    ),
    decidedOutcomes: ['appendsCommand'],
  },
  'CL-4': {
    whenRejected: template(
      SESSION_FACTS,
      (me, sessionId, sequenceNumber) =>
        say`Session ${sessionId} has expired and its saved responses are gone, so ${S(me)} does not execute the command with sequence number ${sequenceNumber}.`,
    ),
  },
  'CL-5': {
    whenApplied: template(
      ['clientId', 'most'],
      (me, sessionId, maxSessions) =>
        say`${S(me)} keeps at most ${pluralize(maxSessions, 'session', 'sessions')}, so it expires session ${sessionId}, the least recently used one.`,
    ),
  },
  'CL-7': {
    whenRejected: template(
      SESSION_FACTS,
      (me, sessionId, sequenceNumber) =>
        say`The client in session ${sessionId} is no longer waiting for the command with sequence number ${sequenceNumber}, so ${S(me)} does not execute it.`,
    ),
  },
};
