import { describe, expect, test } from 'vitest';
import {
  startsWithTerms,
  startsWithWholeTerms,
  splitAtMatches,
  isSamePhrase,
  containsAllTerms,
  searchTermsOf,
} from './text-search.ts';

test('splits text at matches regardless of case, without losing characters', () => {
  const pieces = splitAtMatches('A majority, a Majority.', searchTermsOf('majority'));
  expect(pieces.map(({ text, isMatch }) => (isMatch ? `[${text}]` : text)).join('')).toBe(
    'A [majority], a [Majority].',
  );
});

test('treats regular expression characters literally', () => {
  const pieces = splitAtMatches('enough (or so).', searchTermsOf('(or .'));
  expect(pieces.filter(({ isMatch }) => isMatch).map(({ text }) => text)).toEqual(['(or', '.']);
});

describe('matching search terms', () => {
  test.each([
    ['quorums', 'A quorum decides.'],
    ['majority', 'Any two majorities overlap.'],
    ['majorities', 'A majority decides.'],
    ['crashes', 'A crash.'],
    ['leases', 'A lease ends.'],
    ['index', 'commitIndex is not on disk'],
    ['UP-TO-DATE', 'a log as up to date as its own'],
    ['up to date', 'a log as up-to-date as its own'],
    ["leader's", 'a leader’s log'],
    ['5.4', '§5.4.2'],
    ['major', 'A majority.'],
  ])('finds %o in %o', (query, text) => expect(containsAllTerms([text], searchTermsOf(query))).toBe(true));
  test.each([
    ['lease', 'Release the message.'],
    ['cap', 'A landscape.'],
    ['CM-2', 'CM-1'],
    ['vote majority', 'A vote.'],
  ])('does not find %o in %o', (query, text) => expect(containsAllTerms([text], searchTermsOf(query))).toBe(false));
});

test('matches a whole phrase or its beginning, ignoring case, hyphens and plurals', () => {
  expect(isSamePhrase('Split vote', searchTermsOf('split-votes'))).toBe(true);
  expect(isSamePhrase('Split vote', searchTermsOf('split'))).toBe(false);
  expect(startsWithTerms('Split vote', searchTermsOf('split vo'))).toBe(true);
  expect(startsWithTerms('Split vote', searchTermsOf('vote'))).toBe(false);
  expect(startsWithWholeTerms('Split vote', searchTermsOf('split'))).toBe(true);
  expect(startsWithWholeTerms('Split vote', searchTermsOf('spl'))).toBe(false);
});
