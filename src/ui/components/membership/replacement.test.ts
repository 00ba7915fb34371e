/**
 * Tests how the progress of a server replacement is derived, using handmade states. S2 is being replaced with S4. A
 * server's `standing` is 'none' if it is not a member. `eventsAtNow` counts the events already processed at the time
 * `clock`, and a command runs after `after` of them.
 */
import { expect, test } from 'vitest';
import type { CommandArgs } from '../../../sim/commands/params.ts';
import type { CommandName } from '../../../sim/index.ts';
import type { ServerState, State } from '../../store/index.ts';
import { scene, makeServer } from '../../testing/scene.ts';
import { currentReplacement, unawareRemovedServers } from './replacement.ts';

const command = (name: CommandName, args: CommandArgs, at = 100) => ({ at, after: 1, name, args });
const replaceCommand = command('replaceServer', { server: 2, leader: 0 });

function stateWith(standings: Readonly<Record<number, ServerState['standing']>>, changes: Partial<State> = {}): State {
  const servers = [1, 2, 3, 4].map((id) => {
    const standing = standings[id];
    return makeServer(id, standing && { standing });
  });
  const { options } = scene.run!;
  const replacementAfter = { ...scene.run!, options: { ...options, servers: 3 }, commands: [replaceCommand] };
  const members = { ...scene.members, change: null, step: null };
  return {
    ...scene,
    servers: [undefined!, ...servers],
    run: replacementAfter,
    members,
    clock: 200,
    eventsAtNow: 0,
    ...changes,
  };
}
// `wanted` lists the requested configurations, and `waitsFor` is the rule that blocks the first one, if any.
const pendingChange = { leader: 1, wanted: [], catchUp: null, waitsFor: null };
const duringChangeWith = (activeConfiguration: 'old' | 'new') => ({
  members: { ...scene.members, change: pendingChange, step: { now: activeConfiguration, isJoint: false } },
});

test('derives each step of a replacement from the current membership', () => {
  const steps = [
    stateWith({ 4: 'none' }, duringChangeWith('old')),
    stateWith({}, duringChangeWith('new')),
    stateWith({}, duringChangeWith('old')),
    stateWith({ 2: 'none' }, duringChangeWith('new')),
    stateWith({ 2: 'none' }),
  ].map(currentReplacement);
  expect(steps.map((replacement) => replacement?.step)).toEqual(['catchesUp', 'joins', 'leaves', 'leaves', 'done']);
  expect(steps[0]).toEqual({ old: 2, added: 4, step: 'catchesUp', isDropped: false });
});

test('reports a replacement as dropped if the current leader is not working on it', () => {
  expect(currentReplacement(stateWith({ 4: 'none' }))).toMatchObject({ step: 'catchesUp', isDropped: true });
  expect(currentReplacement(stateWith({}))).toMatchObject({ step: 'leaves', isDropped: true });
});

test('reports no replacement before its command has run, or after another membership command', () => {
  expect(currentReplacement(stateWith({}, { clock: 99 }))).toBeNull();
  expect(currentReplacement(stateWith({}, { clock: 100, eventsAtNow: 1 }))).toBeNull();
  expect(currentReplacement(stateWith({}, { clock: 100, eventsAtNow: 2 }))).not.toBeNull();
  const replacementAfter = (...commands: readonly ReturnType<typeof command>[]) =>
    currentReplacement(
      stateWith({}, { run: { ...scene.run!, options: { ...scene.run!.options, servers: 3 }, commands } }),
    );
  expect(replacementAfter(replaceCommand, command('addServer', {}))).toBeNull();
  // New servers are numbered consecutively.
  expect(replacementAfter(command('changeMembers', { voters: [1, 2, 5], learners: [4] }), replaceCommand)?.added).toBe(
    6,
  );
  expect(replacementAfter(command('addServer', {}), replaceCommand)?.added).toBe(5);
});

test('finds a removed server that still uses a configuration that includes it (MC-12)', () => {
  const configurationOf = (voters: readonly number[]) => ({ voters, outgoing: [], learners: [] });
  // `configurationByServer` maps each server id (0 is unused) to an index in this list.
  const knownConfigurations = [
    { index: 0, configuration: configurationOf([1, 2, 3]) },
    { index: 5, configuration: configurationOf([1, 3]) },
  ];
  const members = { ...scene.members, known: knownConfigurations, configurationByServer: [-1, 1, 0, 1, 1] };
  expect(unawareRemovedServers(stateWith({ 2: 'none', 4: 'none' }, { members }))).toEqual([2]);
  const membersAfterS2Learns = { ...members, configurationByServer: [-1, 1, 1, 1, 1] };
  expect(unawareRemovedServers(stateWith({ 2: 'none', 4: 'none' }, { members: membersAfterS2Learns }))).toEqual([]);
});
