/** Text for what happens outside the protocol: the user's commands, lost and waiting messages, and safety violations. */
import type { HappeningOf } from '../../history/describe/happening.ts';
import type { ServerId } from '../../raft/core/types.ts';
import { FIRST_CLIENT } from '../../sim/commands/params.ts';
import {
  commandDefinition,
  commandRejectionText,
  commandSentence,
  isFault,
  messageName,
  violationSentence,
} from '../../sim/index.ts';
import { CLIENT, type LossReason, type MessageKind } from '../../sim/state/types.ts';
import { type RichText, S, say, type TextPart } from '../core/parts.ts';
import { type Sentence, type SentenceRule, type SentenceWriters, solidMarkSentence } from '../core/sentence.ts';
import { violationText } from '../safety/violation-text.ts';

export const SIMULATION_SENTENCES = {
  commanded: describeCommand,
  lost: ({ from, to, message, why, client = FIRST_CLIENT }) => ({
    headline: say`${carried[message](from, to, client)} is lost`,
    reason: lostBecause[why](end(from, client), end(to, client)),
    rule: LOST_RULE[why],
    mark: 'fault',
  }),
  waits: ({ from, message, client = FIRST_CLIENT }, me) =>
    solidMarkSentence(
      'slow',
      message === 'write'
        ? say`A disk write of ${S(me)} waits`
        : say`${carried[message](from, me, client)} waits at ${S(me)}`,
      say`${S(me)} stands still and handles it on resume.`,
    ),
  violates: ({ violation }) => ({
    headline: violationText(violation),
    reason: say`${violationSentence(violation)}`,
    rule: '',
    mark: 'fault',
  }),
} satisfies Partial<SentenceWriters>;

function describeCommand({ name, args, refusal, message }: HappeningOf<'commanded'>): Sentence {
  // Only commands of the registry, with arguments that fit it, ever get into a run.
  const { label, subject, consequence } = commandDefinition(name);
  if (refusal !== null) {
    const headline = say`${label}: nothing changes`;
    return { headline, reason: say`${commandRejectionText(refusal)}`, rule: 'you', mark: 'hollow' };
  }
  return {
    headline: say`${commandSentence(name, args, message && messageName(message)).replace(/\.$/, '')}`,
    reason: consequence === '' ? [] : [consequence],
    rule: 'you',
    mark: isFault(name, args) ? 'fault' : subject === 'client' ? 'solid' : 'act',
  };
}

const end = (id: ServerId, client: number): TextPart => (id === CLIENT ? `C${client}` : S(id));

/** What is lost, said of its sender: "The vote from S3". */
const carried: Readonly<Record<MessageKind, (from: ServerId, to: ServerId, client: number) => RichText>> = {
  voteRequest: (from) => say`The vote request from ${S(from)}`,
  voteGranted: (from) => say`The vote from ${S(from)}`,
  voteRefused: (from) => say`The refusal from ${S(from)}`,
  heartbeat: (from) => say`The heartbeat from ${S(from)}`,
  append: (from) => say`The append from ${S(from)}`,
  stored: (from) => say`The answer from ${S(from)}`,
  mismatch: (from) => say`The refusal from ${S(from)}`,
  oldTerm: (from) => say`The refusal from ${S(from)}`,
  snapshot: (from) => say`A part of the snapshot from ${S(from)}`,
  snapshotPart: (from) => say`The answer from ${S(from)}`,
  preVoteRequest: (from) => say`The pre-vote request from ${S(from)}`,
  preVoteGranted: (from) => say`The pre-vote from ${S(from)}`,
  preVoteRefused: (from) => say`The refusal from ${S(from)}`,
  timeoutNow: (from) => say`The call to lead from ${S(from)}`,
  readIndexRequest: (from) => say`The request for a readIndex from ${S(from)}`,
  readIndexGranted: (from) => say`The readIndex from ${S(from)}`,
  readIndexRefused: (from) => say`The refusal from ${S(from)}`,
  clientRequest: (_, to, client) => say`C${client}'s request to ${S(to)}`,
  clientAnswer: (from, _, client) => say`The answer from ${S(from)} to C${client}`,
};

const lostBecause: Readonly<Record<LossReason, (from: TextPart | RichText, to: TextPart | RichText) => RichText>> = {
  loss: (_, to) => say`The network loses it on the way to ${to}.`,
  cut: (from, to) => say`The link from ${from} to ${to} is cut.`,
  down: (_, to) => say`${to} is down.`,
  dropped: (_, to) => say`You drop it on the way to ${to}.`,
};

const LOST_RULE: Readonly<Record<LossReason, SentenceRule>> = {
  loss: 'lost',
  cut: 'cut',
  down: 'lost',
  dropped: 'you',
};
