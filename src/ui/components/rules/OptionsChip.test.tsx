import { screen } from '@testing-library/react';
import { expect, test } from 'vitest';
import { catalog, type State } from '../../store/index.ts';
import { scene } from '../../testing/scene.ts';
import { renderView } from '../../testing/render-view.ts';
import { OptionsChip } from './OptionsChip.tsx';

function chipWith(options: Partial<State['network']['options']>): HTMLElement | null {
  renderView(<OptionsChip />, { network: { ...scene.network, options: { ...scene.network.options, ...options } } });
  return screen.queryByRole('button');
}

test('appears only while protocol extensions are on, and names the preset', () => {
  const [paper, etcd] = catalog.presets;
  expect(chipWith(paper!.switches)).toBeNull();
  expect(chipWith({ ...paper!.switches, noop: false })).toBeNull();
  expect(chipWith(etcd!.switches)).toHaveAccessibleName('Options: etcd');
  expect(chipWith({ ...etcd!.switches, checkQuorum: false })).toHaveAccessibleName('Options: Custom');
});
