import { describe, expect, test } from 'vitest';
import type { LibraryCard } from '../../store/index.ts';
import { searchTermsOf } from '../../components/page/text-search.ts';
import { NO_FILTER, matchingReferences, scenarioMatches } from './filter.ts';

const card: LibraryCard = {
  name: 'figure-8',
  number: 8,
  topicId: 'failures',
  title: 'Figure 8',
  goal: 'See an entry on a majority be replaced.',
  misconception: 'a majority of copies is always enough (or so).',
  correction: 'Only an entry of its own term counts.',
  tasks: [],
  instructorNotes: '',
  minutes: 8,
  sections: ['§5.4.2'],
  rules: ['CM-1', 'RV-4'],
  servers: 5,
  // The card's preview shows the final logs.
  shows: 'logs',
};
const matches = (text: string) => scenarioMatches(card, { ...NO_FILTER, text });

describe('scenario search', () => {
  test.each(['figure', 'FIGURE 8', 'replaced', 'always enough', 'cm-1', '5.4.2', '§5.4', 'majority  copies', ''])(
    'matches %o',
    (text) => expect(matches(text)).toBe(true),
  );
  test.each(['paxos', 'figure paxos', 'CM-2', '5.4.3'])('does not match %o', (text) =>
    expect(matches(text)).toBe(false),
  );
});

test('filters exclude scenarios that are too long or have a different cluster size', () => {
  expect(scenarioMatches(card, { ...NO_FILTER, maxMinutes: 5 })).toBe(false);
  expect(scenarioMatches(card, { ...NO_FILTER, maxMinutes: 8 })).toBe(true);
  expect(scenarioMatches(card, { ...NO_FILTER, clusterSizes: [3, 7] })).toBe(false);
  expect(scenarioMatches(card, { ...NO_FILTER, clusterSizes: [3, 5] })).toBe(true);
});

test('lists only the rule ids and sections that match a search term', () => {
  expect(matchingReferences(card, searchTermsOf('rv-4 majority'))).toEqual(['RV-4']);
  expect(matchingReferences(card, searchTermsOf('5.4'))).toEqual(['§5.4.2']);
  expect(matchingReferences(card, [])).toEqual([]);
});
