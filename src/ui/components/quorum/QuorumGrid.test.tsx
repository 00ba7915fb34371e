import { range } from 'd3';
import { renderToStaticMarkup } from 'react-dom/server';
import { expect, test } from 'vitest';
import type { Configuration } from '../../../raft/core/types.ts';
import { QuorumGrid } from './QuorumGrid.tsx';
import { quorumGridRows } from './rows.ts';

const draw = (configuration: Configuration, agreed: readonly number[]) =>
  renderToStaticMarkup(<QuorumGrid label="Who has agreed" rows={quorumGridRows(configuration, agreed, 2)} />);
const count = (html: string, part: string) => html.split(part).length - 1;

test('old and new members are a row each, with a box for who belongs and a dot for who does not', () => {
  const html = draw({ voters: [3, 4, 5], outgoing: [1, 2, 3], learners: [6] }, [1, 2, 3, 6]);
  expect(count(html, '<li')).toBe(2);
  expect(html).toContain('Old members: S1, S2 and S3 agree, 2 needed.');
  expect(html).toContain('New members: S3 agrees, S4 and S5 not yet, 2 needed.');
  expect(count(html, 'data-agreed="true"')).toBe(4);
  expect(count(html, 'data-agreed="false"')).toBe(2);
  expect(count(html, '<i>')).toBe(4);
  expect(html).toContain('<b>3 of 3</b><small>agreed</small>');
  expect(html).toContain('<b>1 of 3</b><small>needs 2</small>');
  expect(html, 'a learner has no column: it does not count').not.toContain('S6');
});

test('nine servers are boxes, more are counts', () => {
  const members = (size: number) => ({ voters: range(1, size + 1), outgoing: [], learners: [] });
  expect(count(draw(members(9), [1]), '<svg')).toBe(9);
  const many = draw(members(51), range(1, 27));
  expect(many).not.toContain('<svg');
  expect(many).toContain('<b>26 of 51</b><small>agreed</small>');
  expect(many).toContain('Members: 26 servers agree, 25 servers not yet, 26 needed.');
});
