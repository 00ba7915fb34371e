import { describe, expect, test } from 'vitest';
import { parseProse as parse } from './prose-parser.ts';

describe('parsing lesson text', () => {
  test('recognizes servers, terms, rule ids and code', () =>
    expect(parse('S4 wins term 12, by RV-3: `x=8`.')).toEqual([
      { kind: 'server', server: 4 },
      ' wins term ',
      { kind: 'term', term: 12 },
      ', by ',
      { kind: 'rule', rule: 'RV-3', name: 'Election restriction', before: '', after: ':' },
      ' ',
      { kind: 'code', text: 'x=8' },
      '.',
    ]));

  test('keeps the parentheses around a rule id together with it', () =>
    expect(parse('It wins (RV-3).')).toEqual([
      'It wins ',
      { kind: 'rule', rule: 'RV-3', name: 'Election restriction', before: '(', after: ').' },
    ]));

  test('leaves text alone that only resembles a rule id, a server or a term', () =>
    expect(parse('ISO-8601, USB3, AS3, terms 4 and a term.')).toEqual(['ISO-8601, USB3, AS3, terms 4 and a term.']));

  test('keeps every character', () => {
    const text = 'Term 3 is over. S1, S2 and XX-9.';
    const pieces = parse(text).map((part) => {
      if (typeof part === 'string') return part;
      return part.kind === 'server' ? `S${part.server}` : part.kind === 'term' ? String(part.term) : '';
    });
    expect(pieces.join('')).toBe(text);
  });
});
