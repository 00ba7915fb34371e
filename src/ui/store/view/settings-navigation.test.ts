import { expect, test } from 'vitest';
import { createAppStore } from '../app-store.ts';
import { FakeEnvironment } from '../testing/environment.ts';

const create = () => createAppStore(new FakeEnvironment());

test('a network setting opens the Network panel and stays requested until the panel clears it', () => {
  const { actions, store } = create();
  actions.openSetting('latency');
  expect(store.getState()).toMatchObject({ panelTab: 'network', requestedSetting: 'latency' });
  actions.clearRequestedSetting();
  expect(store.getState().requestedSetting).toBeNull();
});

test('a client setting opens the Inspect panel for the selected client, or for the first one', () => {
  const { actions, store } = create();
  actions.openSetting('writeRate');
  expect(store.getState()).toMatchObject({ panelTab: 'inspect', selection: { kind: 'client', client: 1 } });
  actions.select({ kind: 'client', client: 2 });
  actions.openSetting('readRate');
  expect(store.getState().selection).toEqual({ kind: 'client', client: 2 });
});

test('opening the options again counts as a new request even if they are expanded', () => {
  const { actions, store } = create();
  actions.openOptions();
  actions.openOptions();
  expect(store.getState()).toMatchObject({ panelTab: 'rules', optionsExpanded: true, showOptionsRequestCount: 2 });
});
