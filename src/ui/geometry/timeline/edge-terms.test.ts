import { expect, test } from 'vitest';
import { edgeTermsAt } from './edge-terms.ts';

const follower = { at: 0, role: 'follower', term: 1, status: 'up' } as const;
const rows = [
  [follower, { ...follower, at: 100, term: 2 }],
  [follower, { ...follower, at: 150, status: 'down' } as const],
];

test.each([
  [50, { terms: [1, 1], from: 0, until: 80 }],
  [90, { terms: [null, 1], from: 80, until: 100 }],
  [160, { terms: [2, null], from: 150, until: Infinity }],
])(
  'with the edge at %i, a bullet is shown unless its server is down or the next bullet is near',
  (edgeTime, expected) => expect(edgeTermsAt(rows, edgeTime, 20)).toEqual(expected),
);
