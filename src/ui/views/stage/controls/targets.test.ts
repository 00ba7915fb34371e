import { beforeEach, describe, expect, test, vi } from 'vitest';
import { actions } from '../../../store/index.ts';
import { makeMessage, sampleState, makeServer, sampleServers } from '../../../testing/scene.ts';
import { menuActionsFor } from '../../../components/selection-actions/menu-actions.ts';
import {
  isSelected,
  runDefaultAction,
  targetFromKey,
  targetKey,
  type StageTarget,
  type StageActionContext,
} from './targets.ts';

const context: StageActionContext = {
  servers: sampleServers,
  messagesInFlight: sampleState.messagesInFlight,
  network: { ...sampleState.network, cuts: [], sides: [] },
  serverCount: 5,
};
const idsOf = (target: StageTarget, changes: Partial<StageActionContext> = {}) =>
  menuActionsFor(target, { ...context, ...changes }).map(({ id }) => id);
const withServer = (changedServer: ReturnType<typeof makeServer>) => ({
  servers: sampleServers.map((server, id) => (id === changedServer.id ? changedServer : server)),
});

describe('the menu of a server', () => {
  test('offers the actions for a running server', () => {
    const ids = idsOf({ kind: 'server', server: 2 });
    expect(ids).toEqual(expect.arrayContaining(['crash', 'pause', 'timeout', 'write', 'isolate']));
    expect(ids).not.toContain('restart');
    expect(ids).not.toContain('resume');
  });

  test('omits Time out for a leader, and offers Restart for a crashed server', () => {
    expect(idsOf({ kind: 'server', server: 1 })).not.toContain('timeout');
    const crashedServerActions = idsOf({ kind: 'server', server: 2 }, withServer(makeServer(2, { status: 'down' })));
    expect(crashedServerActions).toContain('restart');
    expect(crashedServerActions).not.toContain('crash');
  });

  test('offers restarts that lose disk state, only for a crashed server', () => {
    const withCrashedServer = withServer(makeServer(2, { status: 'down' }));
    const entries = menuActionsFor({ kind: 'server', server: 2 }, { ...context, ...withCrashedServer });
    const restartArgs = entries
      .filter(({ label }) => label.startsWith('Restart'))
      .map(({ effect }) => 'args' in effect && effect.args);
    expect(restartArgs).toEqual([
      { server: 2 },
      // The data that the disk loses: the vote, the term, the end of the log, or everything.
      ...['vote', 'term', 'logtail', 'all'].map((lose) => ({ server: 2, lose })),
    ]);
    expect(idsOf({ kind: 'server', server: 2 }).filter((id) => id.startsWith('Restart'))).toEqual([]);
  });

  test('isolates the server by partitioning it from all others', () => {
    const entry = menuActionsFor({ kind: 'server', server: 2 }, context).find(({ id }) => id === 'isolate');
    expect(entry?.effect).toEqual({ kind: 'command', name: 'partition', args: { sides: [[2], [1, 3, 4, 5]] } });
  });
});

describe('the menu of a message', () => {
  test('offers deliver, drop, delay, duplicate and hold, and prompts for the delay', () => {
    const entries = menuActionsFor({ kind: 'message', message: 71 }, context);
    expect(entries.map(({ id }) => id)).toEqual(
      expect.arrayContaining(['deliver', 'drop', 'delay', 'duplicate', 'hold']),
    );
    expect(entries.find(({ id }) => id === 'delay')?.effect.kind).toBe('prompt');
    expect(entries.find(({ id }) => id === 'drop')?.effect).toEqual({
      kind: 'command',
      name: 'drop',
      args: { message: 71 },
    });
  });

  test('offers to release a held message', () => {
    const ids = idsOf({ kind: 'message', message: 5 }, { messagesInFlight: [makeMessage(5, { fate: 'held' })] });
    expect(ids).toContain('release');
    expect(ids).not.toContain('hold');
    expect(ids).not.toContain('delay');
  });
});

describe('the menu of a link', () => {
  const link: StageTarget = { kind: 'link', from: 1, to: 2 };

  test('offers to cut a working link in one or both directions', () => {
    expect(menuActionsFor(link, context).map(({ label }) => label)).toEqual(
      expect.arrayContaining(['Cut both directions', 'Cut S1 to S2', 'Cut S2 to S1']),
    );
    expect(idsOf(link)).not.toContain('healLink 1 2');
  });

  test('offers to heal a cut link in one or both directions', () => {
    const cuts = [
      [1, 2],
      [2, 1],
    ] as const;
    expect(idsOf(link, { network: { ...context.network, cuts } })).toEqual([
      'healLink 1 2',
      'healOneWay 1 2',
      'healOneWay 2 1',
    ]);
    expect(idsOf(link, { network: { ...context.network, cuts: [[1, 2]] } })).toEqual([
      'cut 1 2',
      'cutOneWay 2 1',
      'flakyLink 2 1',
      'slowLink 2 1',
      'healLink 1 2',
    ]);
  });
});

test('a target round-trips through its key', () => {
  for (const target of [
    { kind: 'server', server: 3 },
    { kind: 'message', message: 71 },
    { kind: 'link', from: 2, to: 5 },
  ] as const)
    expect(targetFromKey(targetKey(target))).toEqual(target);
  expect(targetFromKey(undefined)).toBeNull();
});

test('isSelected compares both the kind and the id', () => {
  expect(isSelected({ kind: 'server', server: 3 }, { kind: 'server', server: 3 })).toBe(true);
  expect(isSelected({ kind: 'server', server: 3 }, { kind: 'message', message: 3 })).toBe(false);
});

describe('a double click', () => {
  beforeEach(() => void vi.spyOn(actions, 'command').mockResolvedValue(''));
  const positions = sampleServers.map((_, id) => ({ x: 100 * id, y: 100 }));
  const stageLayout = { positions, ring: { serverRadius: 40 } as never };
  const click = (id: number, offset: number, playing = false) =>
    runDefaultAction({ kind: 'server', server: id }, context, {
      at: { x: 100 * id + offset, y: 100 },
      stageLayout,
      playing,
    });

  test('on a server crashes it', async () => {
    await click(2, 10);
    expect(actions.command).toHaveBeenCalledWith('crash', { server: 2 });
  });

  test('on a server’s timer ring triggers a timeout, but only while paused', async () => {
    await click(2, 52);
    expect(actions.command).toHaveBeenLastCalledWith('timeout', { server: 2 });
    await click(2, 52, true);
    expect(actions.command).toHaveBeenLastCalledWith('crash', { server: 2 });
  });

  test('just outside a leader crashes it, because the leader has no timer ring', async () => {
    await click(1, 52);
    expect(actions.command).toHaveBeenLastCalledWith('crash', { server: 1 });
  });

  test('on a leader’s CheckQuorum ring triggers the quorum check', async () => {
    const checkQuorumContext = {
      ...context,
      // A leader has `respondedServers` only with CheckQuorum.
      servers: sampleServers.with(1, makeServer(1, { role: 'leader', respondedServers: [1] })),
    };
    const doubleClick = { at: { x: 152, y: 100 }, stageLayout, playing: false };
    await runDefaultAction({ kind: 'server', server: 1 }, checkQuorumContext, doubleClick);
    expect(actions.command).toHaveBeenLastCalledWith('checkQuorum', { server: 1 });
  });

  test('on a message delivers it', async () => {
    await runDefaultAction({ kind: 'message', message: 77 }, context);
    expect(actions.command).toHaveBeenLastCalledWith('deliver', { message: 77 });
  });
});
