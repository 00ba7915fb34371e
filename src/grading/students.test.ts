import { expect, test } from 'vitest';
import { createReport, writeGradesCsv } from './report.ts';
import { matchBatch } from './students.ts';
import type { GradeRow, LmsStudent } from './types.ts';

const row = (changes: Partial<GradeRow>): GradeRow => ({
  name: 'X',
  source: 'Line 1',
  link: '#1',
  status: 'passed',
  score: 1,
  maxScore: 1,
  reason: 'Right.',
  notes: [],
  ...changes,
});
const withId = (id: string, lms: LmsStudent['lms'] = 'moodle', isLate = false) => ({ student: { lms, id, isLate } });
const ungraded = { status: 'unreadable', link: '', reason: 'No link.' } as const;

test.each<[string, string, Partial<GradeRow>, Partial<GradeRow>]>([
  ['the same id and another name', 'replaced', withId('1'), { ...withId('1'), name: 'Y', link: '#2' }],
  ['another id', 'kept', withId('1'), withId('2')],
  ['the same id in another LMS', 'kept', withId('1'), withId('1', 'canvas')],
  ['an id in another letter case', 'kept', withId('anon_abcde', 'canvas'), withId('anon_abcdE', 'canvas')],
  ['only the name of a row with an id', 'kept', withId('1'), {}],
  ['the same id and no link', 'kept', withId('1'), { ...withId('1'), ...ungraded }],
  ['the link that was missing', 'replaced', { ...withId('1'), ...ungraded }, withId('1')],
  ['the same name and link', 'replaced', {}, { source: 'Line 2', score: 0 }],
  ['the same name and another link', 'offered', {}, { link: '#2' }],
  ['no name and the same line', 'kept', { name: 'Line 1' }, { name: 'Line 1', link: '#2' }],
])('after a row with %s, the earlier row is %s', (_, result, earlier, later) => {
  const { replaced, namesakes } = matchBatch([row(earlier)], [row(later)]);
  expect([replaced.size, namesakes.size]).toEqual([Number(result === 'replaced'), Number(result === 'offered')]);
});

test('the report tells students of the same name apart', () => {
  const report = createReport([row(withId('10', 'canvas', true)), row(withId('9', 'canvas'))]);
  expect(writeGradesCsv(report).split('\r\n')).toEqual([
    '\ufeffName,Score,Out of,Result,Reason,Notes,Source,LMS ID',
    'X,1,1,Passed,Right.,The same link was handed in by X (10).,Line 1,9',
    'X,1,1,Passed,Right.,Handed in late. The same link was handed in by X (9).,Line 1,10',
    '',
  ]);
});

test('the report averages percentages if the rows have different maximums', () => {
  expect(createReport([row({ score: 1, maxScore: 2 }), row({ score: 3, maxScore: 3 })])).toMatchObject({
    summaryText: expect.stringContaining('Average score: 75%.'),
    versionWarning: expect.stringContaining('maximums of 2 and 3 points'),
  });
  expect(createReport([row({}), row({ ...ungraded, maxScore: 0 })]).versionWarning).toBe('');
});

test('the report notes a link that two rows of the same name share, unless they have the same id', () => {
  const notesOf = (changes: Partial<GradeRow>) => createReport([row(changes), row(changes)]).rows[0]!.notes;
  expect(notesOf({})).toEqual(['This name has 2 submissions.', 'The same link was handed in by X.']);
  expect(notesOf(withId('1'))).toEqual(['This student has 2 submissions.']);
});

test('the report marks repeated rows, and keeps the earlier one first', () => {
  const rows = [row({ name: 'Y' }), row({ link: '#3' }), row({ link: '#2' })];
  const positions = createReport(rows).rows.map(({ original, isRepeated }) => [rows.indexOf(original), isRepeated]);
  expect(positions).toEqual([
    [1, true],
    [2, true],
    [0, false],
  ]);
});
