/** Finds what the user does to a single message. */
import { argOf, type CommandArgs } from '#sim/commands/params.ts';
import { MESSAGE_FAULTS } from '#sim/commands/step.ts';
import { EventMark, type SimEvent } from '#sim/state/types.ts';
import { stepContaining, type World } from '#sim/state/world.ts';
import { decodeStep } from '#sim/steps/definitions.ts';
import { newsInDetail } from '../../news/action-news.ts';
import { newsOfEvent } from '../../news/ranking.ts';
import type { EventNews } from '../../news/types.ts';
import type { Finding, ScannedEvent } from '../scanned-event.ts';

export function findMessage({ history, event, world }: ScannedEvent): readonly Finding[] {
  const { command, rejection, marks } = event;
  if (command === null || rejection !== null) return [];
  if (MESSAGE_FAULTS.includes(command.name))
    return isUsersChoice(event, world()) ? [{ kind: 'message', news: newsOfEvent(history, event) }] : [];
  if (command.name !== 'deliver' || !isUsersChoice(event, world())) return [];
  const news = newsInDetail(history, event, world());
  if (isNotable(event, news)) return [{ kind: 'message', news }];
  return (marks & EventMark.append) === 0 ? [] : [{ kind: 'message', news, isRoutine: true }];
}

/** Other steps also deliver and drop messages, in place of the network. */
function isUsersChoice({ command, envelope }: SimEvent, world: World): boolean {
  const step = stepContaining(world, world.nextCommandIndex - 1);
  if (step === undefined) return !world.isClockManual;
  const { name, args } = decodeStep(step.args.action);
  if (name === 'replicate')
    return (
      argOf(args as CommandArgs, 'responses') === 'lost' &&
      command!.name === 'drop' &&
      envelope?.body.type === 'ClientResponse'
    );
  // After the chosen message, a step delivers the clients' messages, and discards those that can't arrive.
  const earlier = world.run.commands.slice(world.lastStepIndex, world.nextCommandIndex - 1);
  return (name === 'delay' ? 'hold' : name) === command!.name && earlier.every((each) => each.name !== command!.name);
}

function isNotable({ marks, envelope, lossReason }: SimEvent, { repair }: EventNews): boolean {
  if (lossReason !== null || (marks & (EventMark.termChange | EventMark.roleChange)) !== 0) return true;
  if (repair) return repair.stage !== 'sent' && repair.stage !== 'acknowledged';
  const { body } = envelope!;
  return 'lastLogTerm' in body || ('leaderId' in body && (marks & EventMark.ruleRejection) !== 0);
}
