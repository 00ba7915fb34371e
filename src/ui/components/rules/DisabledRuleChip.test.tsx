import { screen } from '@testing-library/react';
import { expect, test } from 'vitest';
import { renderView } from '../../testing/render-view.ts';
import { DisabledRuleChip } from './DisabledRuleChip.tsx';

test('is there while a rule is off, and says which', () => {
  expect(renderView(<DisabledRuleChip />)).toBeEmptyDOMElement();
  renderView(<DisabledRuleChip />, { unsafe: ['commitsByCount'] });
  expect(screen.getByRole('button', { name: 'Rule off: CM-1, own term only' })).toHaveAccessibleDescription(
    'A leader commits entries of earlier terms by counting copies. Click to open this rule in the Rules tab.',
  );
  renderView(<DisabledRuleChip />, { unsafe: ['forgetsVote', 'commitsByCount'] });
  expect(screen.getByRole('button')).toHaveAccessibleName('2 rules off: PS-2, CM-1');
});
