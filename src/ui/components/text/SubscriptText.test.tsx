import type { ReactElement } from 'react';
import { renderToStaticMarkup } from 'react-dom/server';
import { expect, test } from 'vitest';
import { SubscriptText } from './SubscriptText.tsx';

const markup = (element: ReactElement) => renderToStaticMarkup(element).replaceAll(/ class="[^"]*"/g, '');

test('draws the three configuration names with subscripts', () =>
  expect(markup(<SubscriptText text="C_old, then C_old,new, then C_new." />)).toBe(
    '<span>C<sub>old</sub>, then C<sub>old,new</sub>, then C<sub>new</sub>.</span>',
  ));

test('leaves other underscores alone', () =>
  expect(markup(<SubscriptText text="RPC_old C_older x_new" />)).toBe('RPC_old C_older x_new'));

test('returns to the baseline after a subscript in SVG', () =>
  expect(markup(<SubscriptText inSvg text="C_new is committed" />)).toBe(
    '<tspan>C</tspan><tspan dy="3">new</tspan><tspan dy="-3"> is committed</tspan>',
  ));
