/** How a replacement goes on, in moments put together by hand. */
import { expect, test } from 'vitest';
import type { CommandArgs } from '../../../sim/commands/params.ts';
import type { CommandName } from '../../../sim/index.ts';
import type { ServerState, State } from '../../store/index.ts';
import { scene, makeServer } from '../../testing/scene.ts';
import { currentReplacement, unawareRemovedServers } from './replacement.ts';

const command = (name: CommandName, args: CommandArgs, at = 100) => ({ at, after: 1, name, args });
const replaces = command('replaceServer', { server: 2, leader: 0 });

function moment(standings: Readonly<Record<number, ServerState['standing']>>, changes: Partial<State> = {}): State {
  const servers = [1, 2, 3, 4].map((id) => {
    const standing = standings[id];
    return makeServer(id, standing && { standing });
  });
  const { options } = scene.run!;
  const run = { ...scene.run!, options: { ...options, servers: 3 }, commands: [replaces] };
  const members = { ...scene.members, change: null, step: null };
  return { ...scene, servers: [undefined!, ...servers], run, members, clock: 200, takenNow: 0, ...changes };
}
const change = { leader: 1, wanted: [], catchUp: null, waitsFor: null };
const going = (now: 'old' | 'new') => ({ members: { ...scene.members, change, step: { now, isJoint: false } } });

test('a server is replaced in steps, each told from who is a member', () => {
  const steps = [
    moment({ 4: 'none' }, going('old')),
    moment({}, going('new')),
    moment({}, going('old')),
    moment({ 2: 'none' }, going('new')),
    moment({ 2: 'none' }),
  ].map(currentReplacement);
  expect(steps.map((one) => one?.step)).toEqual(['catchesUp', 'joins', 'leaves', 'leaves', 'done']);
  expect(steps[0]).toEqual({ old: 2, fresh: 4, step: 'catchesUp', isDropped: false });
});

test('a leader that was not asked leaves it where it is', () => {
  expect(currentReplacement(moment({ 4: 'none' }))).toMatchObject({ step: 'catchesUp', isDropped: true });
  expect(currentReplacement(moment({}))).toMatchObject({ step: 'leaves', isDropped: true });
});

test('before it was asked for there is none, nor after another wish', () => {
  expect(currentReplacement(moment({}, { clock: 99 }))).toBeNull();
  expect(currentReplacement(moment({}, { clock: 100, takenNow: 1 }))).toBeNull();
  expect(currentReplacement(moment({}, { clock: 100, takenNow: 2 }))).not.toBeNull();
  const run = (...commands: readonly ReturnType<typeof command>[]) =>
    currentReplacement(
      moment({}, { run: { ...scene.run!, options: { ...scene.run!.options, servers: 3 }, commands } }),
    );
  expect(run(replaces, command('addServer', {}))).toBeNull();
  // New servers are named in turn.
  expect(run(command('changeMembers', { voters: [1, 2, 5], learners: [4] }), replaces)?.fresh).toBe(6);
  expect(run(command('addServer', {}), replaces)?.fresh).toBe(5);
});

test('who was removed and goes by members of before does not know it (MC-12)', () => {
  const of = (voters: readonly number[]) => ({ voters, outgoing: [], learners: [] });
  const known = [
    { index: 0, configuration: of([1, 2, 3]) },
    { index: 5, configuration: of([1, 3]) },
  ];
  const members = { ...scene.members, known, configurationByServer: [-1, 1, 0, 1, 1] };
  expect(unawareRemovedServers(moment({ 2: 'none', 4: 'none' }, { members }))).toEqual([2]);
  const told = { ...members, configurationByServer: [-1, 1, 1, 1, 1] };
  expect(unawareRemovedServers(moment({ 2: 'none', 4: 'none' }, { members: told }))).toEqual([]);
});
