import { renderToStaticMarkup } from 'react-dom/server';
import { describe, expect, test } from 'vitest';
import { MS } from '../../../sim/util/time.ts';
import { branchesHeight, rowLayout } from '../../geometry/row-layout.ts';
import { DEFAULT_WINDOW_STEP } from '../../geometry/time-axis/zoom-steps.ts';
import { timelineScale } from '../../geometry/timeline/viewport.ts';
import type { BranchInfo } from '../../store/index.ts';
import { showScene } from '../../testing/show-scene.ts';
import { BranchStrip, branchStripText } from './BranchStrip.tsx';

const moment = (now: number) => ({ events: now, now });
const asItWas: BranchInfo = {
  id: 1,
  name: '',
  parent: 0,
  fork: moment(0),
  firstCommand: null,
  end: moment(1400 * MS),
  leader: { server: 4, term: 4, at: 1307 * MS },
};
const crash: BranchInfo = {
  id: 2,
  name: 'My crash',
  parent: 1,
  fork: moment(1270 * MS),
  firstCommand: { at: 1270 * MS, after: 0, name: 'crash', args: { server: 5 } },
  end: moment(1318 * MS),
  leader: null,
};

function strip(changes: Parameters<typeof showScene>[0] = {}): string {
  showScene({ branch: 1, branches: [asItWas, crash], ...changes });
  return renderToStaticMarkup(
    <BranchStrip layout={rowLayout(5, 'desktop')} time={timelineScale(DEFAULT_WINDOW_STEP, 904)} />,
  );
}

describe('the strip of branches', () => {
  test('has a row for each future, the shown one marked', () => {
    expect(strip().match(/role="row"/g)).toHaveLength(2);
    expect(strip()).toContain('shown.');
    expect(strip()).toContain('My crash');
  });

  test('is one tab stop', () => expect(strip().match(/tabindex="0"/g)).toHaveLength(1));

  test('compares any other with the shown one, and says with which it does', () => {
    expect(strip()).toContain(branchStripText.compareWith(2));
    expect(strip()).not.toContain('aria-pressed="true"');
    expect(strip({ comparedBranch: 2 }).match(/aria-pressed="true"/g)).toHaveLength(1);
  });
});

test('it is as high as its branches, at most four, and only on wide pages', () => {
  expect([1, 2, 3, 4, 9].map((count) => branchesHeight(count, 'desktop'))).toEqual([0, 64, 92, 120, 120]);
  expect(branchesHeight(3, 'phone')).toBe(0);
});
