import { screen } from '@testing-library/react';
import { range } from 'd3';
import { expect, test } from 'vitest';
import type { Configuration } from '../../../raft/core/types.ts';
import { renderView, textOf } from '../../testing/render-view.ts';
import { QuorumGrid } from './QuorumGrid.tsx';
import { quorumGridRows } from './rows.ts';

// The last argument of `quorumGridRows` is the term.
const draw = (configuration: Configuration, agreedServers: readonly number[]) =>
  renderView(<QuorumGrid label="Quorum" rows={quorumGridRows(configuration, agreedServers, 2)} />);

test('draws a row each for C_old and C_new, with boxes for members and dots for other servers', () => {
  // During joint consensus, `voters` is C_new and `outgoing` is C_old.
  const view = draw({ voters: [3, 4, 5], outgoing: [1, 2, 3], learners: [6] }, [1, 2, 3, 6]);
  expect(screen.getAllByRole('listitem')).toHaveLength(2);
  expect(textOf(view)).toContain('Old configuration (2 needed): S1, S2 and S3 have agreed.');
  expect(textOf(view)).toContain('New configuration (2 needed): S3 has agreed, but S4 and S5 have not.');
  expect(view.querySelectorAll('[data-agreed="true"]')).toHaveLength(4);
  expect(view.querySelectorAll('[data-agreed="false"]')).toHaveLength(2);
  expect(view.querySelectorAll('i')).toHaveLength(4);
  expect(textOf(view)).toContain('3 of 3 majority');
  expect(textOf(view)).toContain('1 of 3 needs 2');
  expect(textOf(view), 'a learner has no column: it does not count').not.toContain('S6');
});

test('draws boxes for up to nine servers, and only counts for more', () => {
  const members = (size: number) => ({ voters: range(1, size + 1), outgoing: [], learners: [] });
  expect(draw(members(9), [1]).querySelectorAll('svg')).toHaveLength(9);
  const largeGrid = draw(members(51), range(1, 27));
  expect(largeGrid.querySelector('svg')).toBeNull();
  expect(textOf(largeGrid)).toContain('26 of 51 majority');
  expect(textOf(largeGrid)).toContain('Voters (26 needed): 26 servers have agreed, but 25 servers have not.');
});
