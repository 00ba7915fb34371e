import { renderToStaticMarkup } from 'react-dom/server';
import { expect, test } from 'vitest';
import { rowLayout } from '../../geometry/row-layout.ts';
import { DEFAULT_WINDOW_STEP } from '../../geometry/time-axis/zoom-steps.ts';
import { timelineScale } from '../../geometry/timeline/viewport.ts';
import { showScene } from '../../testing/show-scene.ts';
import { RunOverview } from './RunOverview.tsx';
import { timelineText } from '../../components/timeline/text.ts';

const html = () =>
  renderToStaticMarkup(<RunOverview layout={rowLayout(5, 'desktop')} time={timelineScale(DEFAULT_WINDOW_STEP, 904)} />);

test('the whole run is a slider through what is known, in words', () => {
  showScene({ end: { events: 300, now: 3_204_000 } });
  expect(html()).toContain('role="slider"');
  expect(html()).toContain('aria-valuemax="3204"');
  expect(html()).toContain('aria-valuenow="1288"');
  expect(html()).toContain('1.288 s of 3.204 s');
});

test.each([
  [4, 4, '1.288 s of 3.204 s, S4 leads term 4'],
  [0, 2, '1.288 s of 3.204 s, nobody leads, term 2'],
])('with S%i leading in term %i it reads “%s”', (leader, term, text) =>
  expect(timelineText.place(1_288_000, 3_204_000, leader, term)).toBe(text),
);
