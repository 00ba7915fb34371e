import { renderToStaticMarkup } from 'react-dom/server';
import { expect, test } from 'vitest';
import { scene } from '../../../testing/scene.ts';
import { showScene } from '../../../testing/show-scene.ts';
import { catalog, type State } from '../../../store/index.ts';
import { ProtocolOptions } from './ProtocolOptions.tsx';

const [paper, etcd] = catalog.presets;
const draw = (options: Partial<State['network']['options']>): string => {
  showScene({ network: { ...scene.network, options: { ...scene.network.options, ...options } } });
  return renderToStaticMarkup(<ProtocolOptions />);
};

test('each option of servers is a switch with its rule and its help', () => {
  const html = draw(paper!.switches);
  const options = catalog.options.filter(({ group }) => group !== 'clients');
  for (const { label, rule, help } of options) {
    for (const text of [label, rule, help]) expect(html).toContain(`>${text}<`);
  }
  expect(html.match(/role="switch"/g)).toHaveLength(options.length);
});

test.each([
  [1, 'etcd', 'lets a removed leader keep replicating'],
  [2, 'hashicorp/raft', 'Here it costs one rejection per missing entry'],
])('preset %i says that it only sets options, and lists how %s differs', (position, name, difference) => {
  const html = draw(catalog.presets[position]!.switches);
  for (const text of ['Sets only the options below', `How this differs from ${name}`, difference]) {
    expect(html).toContain(text);
  }
});

test('“My own” is among the presets only while no other one fits', () => {
  expect(draw(etcd!.switches)).not.toContain('My own');
  expect(draw({ ...paper!.switches, noop: false })).not.toContain('My own');
  expect(draw({ ...etcd!.switches, noop: false })).toContain('My own');
});

test.each([
  [{ preVote: true }, true],
  [{ stickiness: true }, true],
  [{ preVote: true, checkQuorum: true }, false],
  [{ checkQuorum: true }, false],
  [{}, false],
])('with %j it warns: %s', (on, warns) => {
  expect(draw({ ...paper!.switches, ...on }).includes('The cluster can get stuck')).toBe(warns);
});

test('the warning comes after the switches that it is about, so that these keep their places', () => {
  const html = draw({ ...paper!.switches, preVote: true });
  const order = ['>PreVote<', '>CheckQuorum<', '>Loyal voters<', 'The cluster can get stuck', '>No-op<'];
  const places = order.map((text) => html.indexOf(text));
  expect(places).toEqual(places.toSorted((a, b) => a - b));
  expect(places[0]).toBeGreaterThan(0);
});
