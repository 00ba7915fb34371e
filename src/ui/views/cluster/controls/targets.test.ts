import { beforeEach, describe, expect, test, vi } from 'vitest';
import { actions } from '../../../store/index.ts';
import { sampleState, makeServer, sampleServers } from '../../../testing/scene.ts';
import { isSelected, runDefaultAction, targetFromKey, targetKey, type ClusterActionContext } from './targets.ts';

const context: ClusterActionContext = {
  servers: sampleServers,
  messagesInFlight: sampleState.messagesInFlight,
  network: { ...sampleState.network, cuts: [], sides: [] },
  serverCount: 5,
};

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
  const clusterLayout = { positions, ring: { serverRadius: 40 } as never };
  const click = (id: number, offset: number, playing = false) =>
    runDefaultAction({ kind: 'server', server: id }, context, {
      at: { x: 100 * id + offset, y: 100 },
      clusterLayout,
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
    const doubleClick = { at: { x: 152, y: 100 }, clusterLayout, playing: false };
    await runDefaultAction({ kind: 'server', server: 1 }, checkQuorumContext, doubleClick);
    expect(actions.command).toHaveBeenLastCalledWith('checkQuorum', { server: 1 });
  });

  test('on a message delivers it', async () => {
    await runDefaultAction({ kind: 'message', message: 77 }, context);
    expect(actions.command).toHaveBeenLastCalledWith('deliver', { message: 77 });
  });
});
