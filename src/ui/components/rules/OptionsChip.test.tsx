import { renderToStaticMarkup } from 'react-dom/server';
import { expect, test } from 'vitest';
import { catalog, type State } from '../../store/index.ts';
import { scene } from '../../testing/scene.ts';
import { showScene } from '../../testing/show-scene.ts';
import { OptionsChip } from './OptionsChip.tsx';

const chipWith = (options: Partial<State['network']['options']>): string => {
  showScene({ network: { ...scene.network, options: { ...scene.network.options, ...options } } });
  return renderToStaticMarkup(<OptionsChip />);
};

test('is there while servers go beyond the paper, and says whose options they follow', () => {
  const [paper, etcd] = catalog.presets;
  expect(chipWith(paper!.switches)).toBe('');
  expect(chipWith({ ...paper!.switches, noop: false })).toBe('');
  expect(chipWith(etcd!.switches)).toContain('Options: as in etcd</button>');
  expect(chipWith({ ...etcd!.switches, checkQuorum: false })).toContain('Options: my own</button>');
});
