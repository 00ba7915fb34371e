/**
 * Finds the members of a group that handed in work together. Moodle names a group's files after the group, with an id
 * that is not in the worksheet and may equal a student's.
 */
import { groupRows } from '../report.ts';
import { isFromMoodleDownload } from '../submissions/lms-names.ts';
import type { GradeRow } from '../types.ts';
import type { Gradebook, GradebookEntry } from './types.ts';

/** A worksheet has the full name here, unless it is anonymous. The group is always in a later column. */
const NAME_COLUMN = 1;

/** The finder returns the members of a row's group, or null if the row belongs to one student. */
export function createGroupFinder(
  gradebook: Gradebook,
  rows: readonly GradeRow[],
): (row: GradeRow) => readonly GradebookEntry[] | null {
  const column = gradebook.groupColumn ?? guessGroupColumn(gradebook, rows.filter(isFromMoodleDownload));
  if (column === undefined) return () => null;
  const groups = groupByColumn(gradebook, column);
  return (row) => (isFromMoodleDownload(row) ? (groups.get(groupKey(row.name)) ?? []) : null);
}

/** Works in any language: the submissions are named after groups, so more of them match that column than the names. */
function guessGroupColumn(gradebook: Gradebook, rows: readonly GradeRow[]): number | undefined {
  const countNames = (column: number): number => {
    const groups = groupByColumn(gradebook, column);
    return rows.filter(({ name }) => groups.has(groupKey(name))).length;
  };
  const nameCount = countNames(NAME_COLUMN);
  const columns = [...gradebook.sheet.headings.keys()].slice(NAME_COLUMN + 1, gradebook.columns[0]!.index);
  return columns.findLast((column) => countNames(column) > nameCount);
}

const groupByColumn = ({ entries }: Gradebook, column: number): ReadonlyMap<string, GradebookEntry[]> =>
  groupRows(entries, ({ cells }) => groupKey(cells[column]!.value));

/** Moodle drops these characters from a file name, and replaces an underscore with a space. */
const groupKey = (name: string): string => name.normalize().replaceAll(/[\s_&<>"`|':\\/]/g, '');
