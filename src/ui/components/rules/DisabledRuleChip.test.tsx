import { renderToStaticMarkup } from 'react-dom/server';
import { expect, test } from 'vitest';
import { showScene } from '../../testing/show-scene.ts';
import { DisabledRuleChip } from './DisabledRuleChip.tsx';

test('is there while a rule is off, and says which', () => {
  showScene();
  expect(renderToStaticMarkup(<DisabledRuleChip />)).toBe('');
  showScene({ unsafe: ['commitsByCount'] });
  const chip = renderToStaticMarkup(<DisabledRuleChip />);
  expect(chip).toContain('Rule off: CM-1, own term only</button>');
  expect(chip).toContain('title="A leader commits entries of earlier terms by counting copies. Open it in Rules."');
  showScene({ unsafe: ['forgetsVote', 'commitsByCount'] });
  expect(renderToStaticMarkup(<DisabledRuleChip />)).toContain('2 rules off: PS-2, CM-1');
});
