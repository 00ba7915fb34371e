/** Turns graded submissions into a report by name, with a total and a CSV file. It doesn't load the simulator. */
import { CSV_LINE_END, formatCsvCell } from '../formats/csv.ts';
import { formatList, pluralize } from '../sim/util/english.ts';
import type { GradeRow } from './types.ts';

export interface GradeReport {
  /** Sorted by name, with notes on repeated names and identical links. */
  readonly rows: readonly GradeRow[];
  readonly passedCount: number;
  /** Such as "2 of 3 submissions passed. Average score: 1.5 of 2." */
  readonly total: string;
}

const MAX_LISTED_NAMES = 3;

export function createReport(gradedRows: readonly GradeRow[]): GradeReport {
  const { compare } = new Intl.Collator('en', { numeric: true, sensitivity: 'base' });
  const sortedRows = gradedRows.toSorted((a, b) => compare(a.name, b.name));
  const rowsByName = groupRows(sortedRows, nameKey);
  const rowsByLink = groupRows(sortedRows, ({ link }) => link);
  const rows = sortedRows.map((row) => {
    const namesakeCount = rowsByName.get(nameKey(row))!.length;
    const copies = row.link === '' ? [] : rowsByLink.get(row.link)!.filter((other) => nameKey(other) !== nameKey(row));
    const notes = [
      ...row.notes,
      ...(namesakeCount > 1 ? [`This name has ${namesakeCount} submissions.`] : []),
      ...(copies.length > 0 ? [`The same link was handed in by ${listNames(copies)}.`] : []),
    ];
    return { ...row, notes };
  });
  const passedCount = rows.filter(({ status }) => status === 'passed').length;
  return { rows, passedCount, total: totalText(rows, passedCount) };
}

const nameKey = ({ name }: GradeRow): string => name.toLowerCase();

function groupRows(rows: readonly GradeRow[], keyOf: (row: GradeRow) => string): ReadonlyMap<string, GradeRow[]> {
  const groups = new Map<string, GradeRow[]>(rows.map((row) => [keyOf(row), []]));
  for (const row of rows) groups.get(keyOf(row))!.push(row);
  return groups;
}

function listNames(rows: readonly GradeRow[]): string {
  const names = rows.slice(0, MAX_LISTED_NAMES).map(({ name }) => name);
  const otherCount = rows.length - names.length;
  return formatList(otherCount > 0 ? [...names, pluralize(otherCount, 'other', 'others')] : names, 'and');
}

function totalText(rows: readonly GradeRow[], passedCount: number): string {
  const gradedRows = rows.filter(({ status }) => status !== 'unreadable');
  const unreadableCount = rows.length - gradedRows.length;
  const average = gradedRows.reduce((sum, { score }) => sum + score, 0) / gradedRows.length;
  return [
    `${passedCount} of ${pluralize(rows.length, 'submission', 'submissions')} passed`,
    unreadableCount > 0 ? `, and ${unreadableCount} could not be graded.` : '.',
    gradedRows.length > 0 ? ` Average score: ${Number(average.toFixed(2))} of ${gradedRows[0]!.maxScore}.` : '',
  ].join('');
}

export const STATUS_LABELS: Readonly<Record<GradeRow['status'], string>> = {
  passed: 'Passed',
  failed: 'Failed',
  unreadable: 'Not graded',
};

/** The byte order mark makes Excel read the names as UTF-8. There is no total row, so that an LMS can import the file. */
export function writeGradesCsv({ rows }: Pick<GradeReport, 'rows'>): string {
  const table = [
    ['Name', 'Score', 'Out of', 'Result', 'Reason', 'Notes', 'Source'],
    ...rows.map(({ name, score, maxScore, status, reason, notes, source }) => [
      name,
      // An LMS would import 0 as a grade.
      status === 'unreadable' ? '' : score,
      maxScore,
      STATUS_LABELS[status],
      reason,
      notes.join(' '),
      source,
    ]),
  ];
  return `\ufeff${table.map((cells) => cells.map(formatCsvCell).join(',') + CSV_LINE_END).join('')}`;
}
