import type { ServerId } from '../../../raft/core/types.ts';
import { CLIENT, commandDefinition, type CommandParam, type World } from '../../../sim/index.ts';
import type { StepActionArgs } from '../types.ts';
import type { VerbContext, ScenarioVerb } from './define.ts';
import { deliverMessage, finishWrites, messagesBetween, whyUnavailable } from './messages.ts';

export const client: ScenarioVerb = {
  id: 'client',
  params: toLeader(commandDefinition('write').params),
  help: 'A client submits a write, and the request is delivered immediately.',
  perform: (stage, args) => request(stage, 'write', args),
};

export const clientRead: ScenarioVerb = {
  id: 'clientRead',
  params: toLeader(commandDefinition('read').params),
  help: 'A client submits a read, and the request is delivered immediately.',
  perform: (stage, args) => request(stage, 'read', args),
};

/** A script means the leader that there is; what the client knows of it is the command's. */
function toLeader(params: readonly CommandParam[]): CommandParam[] {
  return params.map((param) => (param.type === 'target' ? { ...param, zero: 'the current leader' } : param));
}

function request(stage: VerbContext, command: 'write' | 'read', args: StepActionArgs): string {
  const target = (args['target'] as ServerId) || leaderOf(stage.world);
  if (target === 0)
    return `There is no leader to ${command === 'write' ? 'write to' : 'read from'}. Elect one first, or set “target”.`;
  const since = stage.world.nextMessage;
  const problem = whyUnavailable(stage.world, target) || stage.command(command, { ...args, target });
  if (problem !== '') return problem;
  const sent = messagesBetween(stage.world, 'ClientRequest', CLIENT, target, since).at(-1);
  if (sent === undefined) return `The request does not reach S${target}.`;
  return deliverMessage(stage, sent) || finishWrites(stage, target);
}

/** Of several the one in the highest term; 0 for nobody. */
function leaderOf({ nodes }: World): ServerId {
  const leaders = nodes.filter(({ status, server }) => status === 'up' && server.volatile.role.name === 'leader');
  return leaders.sort((a, b) => b.server.persistent.currentTerm - a.server.persistent.currentTerm)[0]?.id ?? 0;
}
