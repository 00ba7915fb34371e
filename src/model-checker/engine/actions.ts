/** What the world can do to one server, besides bringing it messages. */
import { configurationOf, allVotersIn, union } from '../../raft/core/configuration.ts';
import { type Command, lastIndex, NOBODY, type Server, type ServerId } from '../../raft/index.ts';
import { plannedConfiguration } from '../../raft/membership/changes.ts';
import type { ServerChoice, MembershipChoice, TransferChoice } from './choice.ts';
import type { ModelEvent, RaftModel, ModelNode } from './types.ts';

/** What a run may do only so often. */
export type BudgetKind = 'writes' | 'crashes' | 'snapshots' | 'changes' | 'transfers' | 'reads';

export interface EnabledAction {
  readonly choice: ServerChoice | TransferChoice | MembershipChoice;
  readonly input: ModelEvent['input'];
  readonly cost: BudgetKind | null;
}

/** Raft never looks into a command, so one stands for all: index and term tell entries apart. */
export const PLACEHOLDER_WRITE = { op: 'set', key: 'x', value: '?' } as const satisfies Command;

export function enabledActions({ server, down }: ModelNode, model: RaftModel<unknown>): readonly EnabledAction[] {
  const { options, bounds } = model;
  const { id, persistent, volatile } = server;
  const { role, lastApplied } = volatile;
  const { log } = persistent;
  const act = (name: ServerChoice['do'], input: ModelEvent['input'], cost: BudgetKind | null = null): EnabledAction => {
    return { choice: { do: name, server: id }, input, cost };
  };
  if (down) return [act('restart', { type: 'restart' })];
  const acts: EnabledAction[] = [];
  const leads = role.name === 'leader';
  if (!leads || options.checkQuorum === true || role.extras.transferee !== NOBODY) {
    acts.push(act('timeout', { type: 'timeout', timer: 'election' }));
  }
  if (leads ? role.extras.catchUp?.isLevel === false : role.name === 'follower' && role.hearsLeader === true) {
    acts.push(act('silence', { type: 'timeout', timer: 'silence' }));
  }
  if (leads && lastIndex(log) < (bounds.entries ?? Infinity)) {
    const command = model.signsEntries ? { ...PLACEHOLDER_WRITE, by: id } : PLACEHOLDER_WRITE;
    acts.push(act('write', { type: 'clientRequest', request: 0, command }, 'writes'));
  }
  const { readMode = 'readIndex' } = model;
  if (bounds.reads && (leads || readMode === 'any' || (readMode === 'follower' && volatile.leaderId !== NOBODY))) {
    acts.push(act('read', { type: 'read', request: 0, way: readMode }, 'reads'));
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

function transfersOf(leader: Server, { options }: RaftModel<unknown>): readonly EnabledAction[] {
  const { id, volatile } = leader;
  const chosen = volatile.role.name === 'leader' ? volatile.role.extras.transferee : NOBODY;
  return allVotersIn(configurationOf(leader, options))
    .filter((to) => to !== id && to !== chosen)
    .map((to) => ({ choice: { do: 'transfer', server: id, to }, input: { type: 'transfer', to }, cost: 'transfers' }));
}

/** One voter comes or goes (MC-1), or two do, which takes both majorities (JC-1). */
function changesOf(leader: Server, { options, nodes }: RaftModel<unknown>): readonly EnabledAction[] {
  const { voters: planned, learners } = plannedConfiguration(leader, options);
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
