import { screen, within } from '@testing-library/react';
import { expect, test } from 'vitest';
import { scene } from '../../../testing/scene.ts';
import { renderView } from '../../../testing/render-view.ts';
import { catalog, type State } from '../../../store/index.ts';
import { ProtocolOptions } from './ProtocolOptions.tsx';

const [paper, etcd] = catalog.presets;
const draw = (options: Partial<State['network']['options']>): HTMLElement =>
  renderView(<ProtocolOptions />, { network: { ...scene.network, options: { ...scene.network.options, ...options } } });

test('each option of servers is a switch with its rule and its help', () => {
  draw(paper!.switches);
  const options = catalog.options.filter(({ group }) => group !== 'clients');
  for (const { label, rule, help } of options) {
    const row = within(screen.getByRole('switch', { name: label }).closest('li')!);
    for (const text of [rule, help]) expect(row.getByText(text)).toBeVisible();
  }
  expect(screen.getAllByRole('switch')).toHaveLength(options.length);
});

test.each([
  [1, 'etcd', 'lets a removed leader keep replicating'],
  [2, 'hashicorp/raft', 'this preset needs one rejection per missing entry'],
])('preset %i says that it only sets options, and lists how %s differs', (position, name, difference) => {
  const view = draw(catalog.presets[position]!.switches);
  for (const text of ['sets only the options below', `How this preset differs from ${name}`, difference]) {
    expect(view).toHaveTextContent(text);
  }
});

test('“My own” is among the presets only while no other one fits', () => {
  const offersMyOwn = (options: Parameters<typeof draw>[0]) =>
    within(draw(options)).queryByRole('radio', { name: 'Custom' }) !== null;
  expect(offersMyOwn(etcd!.switches)).toBe(false);
  expect(offersMyOwn({ ...paper!.switches, noop: false })).toBe(false);
  expect(offersMyOwn({ ...etcd!.switches, noop: false })).toBe(true);
});

test.each([
  [{ preVote: true }, true],
  [{ stickiness: true }, true],
  [{ preVote: true, checkQuorum: true }, false],
  [{ checkQuorum: true }, false],
  [{}, false],
])('with %j it warns: %s', (on, warns) => {
  expect(draw({ ...paper!.switches, ...on }).textContent.includes('the cluster can get stuck')).toBe(warns);
});

test('the warning comes after the switches that it is about, so that these keep their places', () => {
  draw({ ...paper!.switches, preVote: true });
  const order = ['PreVote', 'CheckQuorum', 'Leader stickiness', /the cluster can get stuck/, 'No-op entry'];
  const elements = [...document.querySelectorAll('*')];
  const places = order.map((text) => elements.indexOf(screen.getByText(text)));
  expect(places).toEqual(places.toSorted((a, b) => a - b));
});
