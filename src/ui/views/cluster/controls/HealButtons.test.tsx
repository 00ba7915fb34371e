import { screen } from '@testing-library/react';
import { expect, test } from 'vitest';
import type { State } from '../../../store/index.ts';
import { renderView } from '../../../testing/render-view.ts';
import { sampleState } from '../../../testing/scene.ts';
import { layOutClusterView } from '../layout/cluster-layout.ts';
import { HealButtons } from './HealButtons.tsx';

function showCutLink(state: Partial<State> = {}): HTMLElement {
  const network = { ...sampleState.network, cuts: [[2, 4] as const], sides: [] };
  const view = { width: 596, height: 460, serverCount: 5, draggedPositions: new Map(), labeledServers: [] };
  const clusterLayout = layOutClusterView({ ...view, ...network });
  const buttons = <HealButtons clusterLayout={clusterLayout} linkFaults={[]} showError={() => undefined} />;
  return renderView(buttons, { network, ...state });
}

test('shows a Heal button for a cut link, with the link in its accessible name', () => {
  showCutLink();
  expect(screen.getByRole('button', { name: 'Heal the link between S2 and S4' })).toHaveTextContent(/^Heal$/);
});

test('shows no button during a lesson question or in a presentation', () => {
  expect(
    showCutLink({ lesson: { isFromScenario: true, position: { phase: 'asking' } } as unknown as State['lesson'] }),
  ).toBeEmptyDOMElement();
  expect(showCutLink({ presenting: true })).toBeEmptyDOMElement();
});
