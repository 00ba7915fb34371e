/** What the world can do to one server, besides bringing it messages. */
import { configurationOf, decidersIn, union } from '../raft/configuration.ts';
import { type Command, lastIndex, NOBODY, type Server, type ServerId } from '../raft/index.ts';
import { plannedMembers } from '../raft/membership.ts';
import type { Act, Change, Transfer } from './choice.ts';
import type { Event, Model, Node } from './types.ts';

/** What a run may do only so often. */
export type Cost = 'writes' | 'crashes' | 'snapshots' | 'changes' | 'transfers' | 'reads';

export interface Possible {
  readonly choice: Act | Transfer | Change;
  readonly input: Event['input'];
  readonly cost: Cost | null;
}

/** Raft never looks into a command, so one stands for all: index and term tell entries apart. */
export const WRITE = { op: 'set', key: 'x', value: '?' } as const satisfies Command;

export function actsOf({ server, down }: Node, model: Model<unknown>): readonly Possible[] {
  const { options, bounds } = model;
  const { id, persistent, volatile } = server;
  const { role, lastApplied } = volatile;
  const { log } = persistent;
  const act = (name: Act['do'], input: Event['input'], cost: Cost | null = null): Possible => {
    return { choice: { do: name, server: id }, input, cost };
  };
  if (down) return [act('restart', { type: 'restart' })];
  const acts: Possible[] = [];
  const leads = role.name === 'leader';
  if (!leads || options.checkQuorum === true || role.extras.transferee !== NOBODY) {
    acts.push(act('timeout', { type: 'timeout', timer: 'election' }));
  }
  if (leads ? role.extras.catchUp?.isLevel === false : role.name === 'follower' && role.hearsLeader === true) {
    acts.push(act('silence', { type: 'timeout', timer: 'silence' }));
  }
  if (leads && lastIndex(log) < (bounds.entries ?? Infinity)) {
    const command = model.signsEntries ? { ...WRITE, by: id } : WRITE;
    acts.push(act('write', { type: 'clientRequest', request: 0, command }, 'writes'));
  }
  const { way = 'readIndex' } = model;
  if (bounds.reads && (leads || way === 'any' || (way === 'follower' && volatile.leaderId !== NOBODY))) {
    acts.push(act('read', { type: 'read', request: 0, way }, 'reads'));
  }
  if (bounds.snapshots && lastApplied > log.base.index && lastApplied <= lastIndex(log)) {
    const data = model.stateAt?.(log, lastApplied) ?? '';
    acts.push(act('compact', { type: 'compact', index: lastApplied, data }, 'snapshots'));
  }
  if (leads && bounds.transfers) acts.push(...transfersOf(server, model));
  if (leads && bounds.changes) acts.push(...changesOf(server, model));
  const failure = model.seesCrashes ? 'crash' : 'restart';
  return [...acts, act(failure, { type: failure }, 'crashes')];
}

function transfersOf(leader: Server, { options }: Model<unknown>): readonly Possible[] {
  const { id, volatile } = leader;
  const chosen = volatile.role.name === 'leader' ? volatile.role.extras.transferee : NOBODY;
  return decidersIn(configurationOf(leader, options))
    .filter((to) => to !== id && to !== chosen)
    .map((to) => ({ choice: { do: 'transfer', server: id, to }, input: { type: 'transfer', to }, cost: 'transfers' }));
}

/** One voter comes or goes (MC-1), or two do, which takes both majorities (JC-1). */
function changesOf(leader: Server, { options, nodes }: Model<unknown>): readonly Possible[] {
  const { voters: planned, learners } = plannedMembers(leader, options);
  const ids = nodes.map(({ server }) => server.id);
  const ones = ids.map((id) => toggled(planned, id));
  const twos = ones.flatMap((voters, i) => ids.slice(i + 1).map((id) => toggled(voters, id)));
  return [...ones, ...twos]
    .filter((voters) => voters.length > 0)
    .map((voters) => ({
      choice: { do: 'changeMembers', server: leader.id, voters },
      input: { type: 'changeMembers', voters, learners: learners.filter((id) => !voters.includes(id)) },
      cost: 'changes',
    }));
}

const toggled = (voters: readonly ServerId[], id: ServerId): readonly ServerId[] =>
  voters.includes(id) ? voters.filter((voter) => voter !== id) : union(voters, [id]);
