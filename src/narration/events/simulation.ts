/**
 * Text for what happens outside the protocol: the user's commands, lost and waiting messages, and safety violations. A
 * sentence's `mark` selects its icon, and its `rule` is the label at the end of its row.
 */
import type { ActionOutcome, EventOutcome, EventOutcomeOf } from '#history/describe/outcome.ts';
import type { ServerId } from '#raft/core/types.ts';
import { argOf, FIRST_CLIENT } from '#sim/commands/params.ts';
import { commandDefinition, commandRejectionText, isFault, messageName, violationSentence } from '#sim/index.ts';
import { CLIENT, type LossReason, type MessageKind } from '#sim/state/types.ts';
import { type RichText, serverRef, richText, type TextPart } from '../core/parts.ts';
import { NO_RULE, type Sentence, type SentenceRule } from '../core/sentence.ts';
import { violationText } from '../safety/violation-text.ts';
import { actionText, type Actor } from './actor.ts';
import { commandConsequence } from './command-consequences.ts';

export function simulationSentence(
  outcome: Exclude<EventOutcome, ActionOutcome>,
  server: ServerId,
  actor: Actor,
): Sentence {
  switch (outcome.what) {
    case 'userCommand':
      return describeCommand(outcome, actor);
    case 'lost': {
      const { from, to, message, lossReason, client = FIRST_CLIENT } = outcome;
      return {
        headline: richText`${MESSAGE_NAMES[message](from, client)} is lost`,
        reason: LOSS_REASONS[lossReason](endpointName(from, client), endpointName(to, client), actor),
        rule: LOSS_LABELS[lossReason],
        mark: 'fault',
      };
    }
    case 'queuedWhilePaused': {
      const { from, message, client = FIRST_CLIENT } = outcome;
      return {
        headline:
          message === 'write'
            ? richText`A disk write is pending at ${serverRef(server)}`
            : richText`${MESSAGE_NAMES[message](from, client)} is queued at ${serverRef(server)}`,
        // The server may be paused or stalled.
        reason: richText`${serverRef(server)} has stopped, and will handle the ${message === 'write' ? 'write' : 'message'} when it resumes.`,
        // This label appears in the event's row in place of a rule id.
        rule: 'slow',
        mark: 'solid',
      };
    }
    case 'violates': {
      const { violation } = outcome;
      return {
        headline: violationText(violation),
        reason: [violationSentence(violation)],
        rule: NO_RULE,
        mark: 'fault',
      };
    }
  }
}

function describeCommand(command: EventOutcomeOf<'userCommand'>, actor: Actor): Sentence {
  const { name, args, rejection, message, stepTitle } = command;
  // A run contains only registered commands with valid arguments.
  const { label, subject, sentence, action } = commandDefinition(name);
  const consequence = commandConsequence(command);
  if (rejection !== null) {
    const headline = richText`The action “${label}” has no effect`;
    return { headline, reason: richText`${commandRejectionText(rejection)}`, rule: 'you', mark: 'hollow' };
  }
  const target = message ? messageName(message) : `message m${argOf(args, 'message')}`;
  const text = sentence?.(args).slice(0, -1) ?? actionText(actor, action(args, target));
  // The step "Deliver…" is its one delivery, and not something larger that the delivery is a part of.
  const isPartOfStep = stepTitle !== undefined && !stepTitle.startsWith(`${label} `);
  return {
    headline: richText`${text}${isPartOfStep ? ` as part of “${stepTitle}”` : ''}`,
    reason: consequence === '' ? [] : [consequence],
    rule: 'you',
    mark: isFault(name, args) ? 'fault' : subject === 'client' ? 'solid' : 'userAction',
  };
}

const endpointName = (id: ServerId, client: number): TextPart => (id === CLIENT ? `C${client}` : serverRef(id));

/** Names a message by its kind and its sender: "The vote from S3". */
const MESSAGE_NAMES: Readonly<Record<MessageKind, (from: ServerId, client: number) => RichText>> = {
  requestVote: (from) => richText`The RequestVote from ${serverRef(from)}`,
  voteGranted: (from) => richText`The vote from ${serverRef(from)}`,
  voteDenied: (from) => richText`The denied vote from ${serverRef(from)}`,
  heartbeat: (from) => richText`The heartbeat from ${serverRef(from)}`,
  appendEntries: (from) => richText`The AppendEntries from ${serverRef(from)}`,
  // The last reply to InstallSnapshot has this kind too.
  appendEntriesSuccess: (from) => richText`The acknowledgment from ${serverRef(from)}`,
  appendEntriesRejected: (from) => richText`The AppendEntries rejection from ${serverRef(from)}`,
  oldTerm: (from) => richText`The rejection from ${serverRef(from)}`,
  snapshot: (from) => richText`An InstallSnapshot chunk from ${serverRef(from)}`,
  snapshotChunkReply: (from) => richText`The InstallSnapshot reply from ${serverRef(from)}`,
  preVoteRequest: (from) => richText`The PreVote request from ${serverRef(from)}`,
  preVoteGranted: (from) => richText`The pre-vote from ${serverRef(from)}`,
  preVoteDenied: (from) => richText`The denied pre-vote from ${serverRef(from)}`,
  timeoutNow: (from) => richText`The TimeoutNow from ${serverRef(from)}`,
  readIndexRequest: (from) => richText`The ReadIndex request from ${serverRef(from)}`,
  readIndexGranted: (from) => richText`The ReadIndex reply from ${serverRef(from)}`,
  readIndexRejected: (from) => richText`The ReadIndex rejection from ${serverRef(from)}`,
  clientRequest: (_, client) => richText`The request from C${client}`,
  clientAnswer: (from, client) => richText`The response from ${serverRef(from)} to C${client}`,
};

const LOSS_REASONS: Readonly<
  Record<LossReason, (from: TextPart | RichText, to: TextPart | RichText, actor: Actor) => RichText>
> = {
  loss: (_, to) => richText`The network drops the message before it reaches ${to}.`,
  cut: (from, to) => richText`The link from ${from} to ${to} is cut.`,
  down: (_, to) => richText`The recipient, ${to}, is down.`,
  dropped: (_, to, actor) =>
    actor === 'unnamed'
      ? richText`The message never reaches ${to}.`
      : richText`${actionText(actor, ['drop', 'the message'])} before it reaches ${to}.`,
};

const LOSS_LABELS: Readonly<Record<LossReason, SentenceRule>> = {
  loss: 'lost',
  cut: 'cut',
  down: 'lost',
  dropped: 'you',
};
