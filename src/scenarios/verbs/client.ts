import type { ServerId } from '../../raft/types.ts';
import { read } from '../../sim/commands/read.ts';
import { write } from '../../sim/commands/write.ts';
import { CLIENT, type Param, type World } from '../../sim/index.ts';
import type { ActArgs } from '../types.ts';
import type { Stage, Verb } from './define.ts';
import { arrive, finishWrites, onTheWay, unable } from './messages.ts';

export const client: Verb = {
  id: 'client',
  params: toLeader(write.params),
  help: 'A client writes, and its request reaches the server at once.',
  perform: (stage, args) => request(stage, 'write', args),
};

export const clientRead: Verb = {
  id: 'clientRead',
  params: toLeader(read.params),
  help: 'A client reads, and its request reaches the server at once.',
  perform: (stage, args) => request(stage, 'read', args),
};

/** A script means the leader that there is; what the client knows of it is the command's. */
function toLeader(params: readonly Param[]): Param[] {
  return params.map((param) => (param.type === 'target' ? { ...param, zero: 'whoever leads' } : param));
}

function request(stage: Stage, command: 'write' | 'read', args: ActArgs): string {
  const target = (args['target'] as ServerId) || leaderOf(stage.world);
  if (target === 0) return `Nobody leads, so there is nobody to ${command === 'write' ? 'write to' : 'read from'}.`;
  const since = stage.world.nextMessage;
  const problem = unable(stage.world, target) || stage.command(command, { ...args, target });
  if (problem !== '') return problem;
  const sent = onTheWay(stage.world, 'ClientRequest', CLIENT, target, since).at(-1);
  if (sent === undefined) return `The request does not reach S${target}.`;
  return arrive(stage, sent) || finishWrites(stage, target);
}

/** Of several the one in the highest term; 0 for nobody. */
function leaderOf({ nodes }: World): ServerId {
  const leaders = nodes.filter(({ status, server }) => status === 'up' && server.volatile.role.name === 'leader');
  return leaders.sort((a, b) => b.server.persistent.currentTerm - a.server.persistent.currentTerm)[0]?.id ?? 0;
}
