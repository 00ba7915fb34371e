/** What a step does: a command of the registry, or a verb that stands for several. */
import { issueCommand } from '../../../history/index.ts';
import {
  type ArgValue,
  CLIENT,
  commandRejectionText,
  messagesInFlight,
  parseCommand,
  type World,
} from '../../../sim/index.ts';
import { clientOfEnvelope, type Envelope } from '../../../sim/state/envelope.ts';
import { standardName } from '../../former-names.ts';
import type { StepAction, StepActionArgs, StepActionValue, MessageRef } from '../types.ts';
import type { VerbContext } from '../verbs/define.ts';
import { findVerb } from '../verbs/index.ts';
import { advanceBeforeManualAction, type ScenarioRunState } from './run-state.ts';

/** '' or why it was refused. */
export function runAction(play: ScenarioRunState, { verb: name, args }: StepAction): string {
  const verb = findVerb(name);
  return verb === undefined ? command(play, name, args) : verb.perform(createVerbContext(play), args);
}

function createVerbContext(play: ScenarioRunState): VerbContext {
  return {
    get world() {
      return play.history.world;
    },
    command: (name, args) => command(play, name, args),
  };
}

/** What is refused by the world is an event all the same; what cannot even be asked for is none. */
function command(play: ScenarioRunState, name: string, args: StepActionArgs): string {
  advanceBeforeManualAction(play);
  if (play.stopReason !== '') return play.stopReason;
  const named = resolved(play.history.world, args);
  if (typeof named === 'string') return named;
  const parsed = parseCommand({ name, args: named });
  if (!parsed.ok) return parsed.problem;
  const { refusal } = issueCommand(play.history, parsed.command.name, parsed.command.args);
  return refusal === null || play.recorded ? '' : commandRejectionText(refusal);
}

/** Messages by their numbers now; a sentence where there is no such message. */
function resolved(world: World, args: StepActionArgs): Record<string, ArgValue> | string {
  const found: Record<string, ArgValue> = {};
  for (const [name, value] of Object.entries(args)) {
    if (!isRef(value)) {
      found[name] = value as ArgValue;
      continue;
    }
    const message = messagesInFlight(world).find((envelope) => matchesRef(value, envelope));
    if (message === undefined)
      return `No ${standardName(value.type)} from ${end(value.from, value)} to ${end(value.to, value)} is in flight.`;
    found[name] = message.id;
  }
  return found;
}

const isRef = (value: StepActionValue): value is MessageRef =>
  typeof value === 'object' && !Array.isArray(value) && 'type' in value;

/** Requests between servers carry the kind of message in full. */
function matchesRef(ref: MessageRef, { from, to, body }: Envelope): boolean {
  if (ref.client !== undefined && ref.client !== clientOfEnvelope({ body })) return false;
  return from === ref.from && to === ref.to && (body.type === ref.type || body.type === `${ref.type}Request`);
}

function end(id: number, { client }: MessageRef): string {
  if (id !== CLIENT) return `S${id}`;
  return client === undefined ? 'the client' : `C${client}`;
}
