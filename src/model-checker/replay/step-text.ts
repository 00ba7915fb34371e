/** A step of a search in one sentence. */
import type { ServerChoice, DeliverChoice, ModelMessage, RequestChoice } from '../engine/choice.ts';
import { isResponseTo, stepServer } from '../engine/server-step.ts';
import type { ModelEvent, ModelStep } from '../engine/types.ts';
import { lastIndex, type Options } from '../../raft/index.ts';
import { messageKind, messageName, shortMessageName } from '../../sim/index.ts';
import { serverDifferences, entriesText } from './server-changes.ts';
import type { DescribedStep } from '../types.ts';

export const describeStep = (taken: ModelStep, options: Options): DescribedStep => ({
  choice: taken.choice,
  description: sentenceOf(taken, options),
});

function sentenceOf({ choice, events }: ModelStep, options: Options): string {
  switch (choice.do) {
    case 'transfer':
      return `S${choice.server} is asked to transfer leadership to S${choice.to}`;
    case 'changeMembers':
      return `S${choice.server} is asked to change the configuration to {${choice.voters.map((id) => `S${id}`).join(', ')}}`;
    case 'send':
      return `${messageName(sortOf(choice.flight))} is delayed`;
    case 'lose':
      return `${messageName(sortOf(choice.flight))} (${contentOf(choice.flight)}) is lost`;
    case 'request':
    case 'arrive':
    case 'duplicate':
      return exchange(
        choice,
        events.filter(({ input }) => input.type === 'message'),
        options,
      );
    default:
      return act(choice, events[0]!, options);
  }
}

function act({ do: name, server }: ServerChoice, event: ModelEvent, options: Options): string {
  const { before, after } = event;
  const { log } = after.server.persistent;
  const effect = effectOf(event, options);
  const then = effect === undefined ? '' : ` and ${effect}`;
  const leads = before.server.volatile.role.name === 'leader';
  switch (name) {
    case 'timeout':
      if (!leads) return `S${server} times out${then}`;
      return `S${server} ${options.checkQuorum === true ? 'runs CheckQuorum' : 'aborts its leadership transfer'}${then}`;
    case 'silence':
      return `S${server} ${leads ? 'times out waiting for a new server to catch up' : 'has not heard from its leader for the minimum election timeout'}`;
    case 'crash':
      return `S${server} crashes`;
    case 'restart':
      return `S${server} ${before.down ? 'restarts' : 'crashes and restarts'}`;
    case 'write':
      return before === after
        ? `S${server} rejects a client write`
        : `S${server} appends a client write as entry ${lastIndex(log)}`;
    case 'read':
      return `A client reads from S${server}${effect === undefined ? '' : ', which responds immediately'}`;
    default:
      return `S${server} takes a snapshot through index ${log.base.index}`;
  }
}

const FATES = { arrives: '', lost: '; the reply is lost', late: '; the reply is delayed' } as const;

function exchange(
  choice: RequestChoice | DeliverChoice,
  [arrival, heard]: readonly ModelEvent[],
  options: Options,
): string {
  const { flight } = choice;
  const effect = heard && effectOf(heard, options);
  const end = `${effect ? `, so S${flight.from} ${effect}` : ''}${FATES[choice.answer]}`;
  const name = shortMessageName(sortOf(flight));
  const late = `${choice.do === 'duplicate' ? 'a duplicate of ' : ''}${name} (${contentOf(flight)})`;
  return `S${flight.to} ${reception(arrival!, choice.do === 'request' ? null : late, flight, options)}${end}`;
}

/** `late`: the name of the message, if it was delayed. */
function reception(arrival: ModelEvent, late: string | null, flight: ModelMessage, options: Options): string {
  const { before, input } = arrival;
  const answer = stepServer(before.server, input, options).sent.find((sent) => isResponseTo(sent, input))?.message;
  const effect = effectOf(arrival, options);
  const name = late ?? shortMessageName(sortOf(flight));
  if (answer !== undefined && 'voteGranted' in answer && answer.voteGranted) {
    const votes = `${answer.type === 'PreVoteResponse' ? 'grants a pre-vote to' : 'votes for'} S${flight.from}`;
    return late === null ? votes : `receives ${late} and ${votes}`;
  }
  const rejects = answer !== undefined && ('voteGranted' in answer || ('success' in answer && !answer.success));
  return `${rejects ? 'rejects' : 'receives'} ${name}${effect ? ` and ${effect}` : ''}`;
}

function effectOf({ before, after, input }: ModelEvent, options: Options): string | undefined {
  if (stepServer(before.server, input, options).clientResponses.some(({ answer }) => answer.status === 'read'))
    return 'serves the read';
  return serverDifferences(before.server, after.server)[0]?.description;
}

const sortOf = ({ from, to, message }: ModelMessage) => ({ from, to, kind: messageKind({ body: message }) });

/** Enough detail to distinguish it from other messages between the same servers. */
function contentOf({ message }: ModelMessage): string {
  if (message.type !== 'AppendEntriesRequest' || message.entries.length === 0) return `term ${message.term}`;
  return `term ${message.term}, ${entriesText(message.prevLogIndex + 1, message.prevLogIndex + message.entries.length)}`;
}
