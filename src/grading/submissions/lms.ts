/** Recognizes the file names in the downloads of Moodle, Blackboard and Canvas. */
import { isSpreadsheet, type SubmittedDocument } from './documents.ts';

export interface LmsStudent {
  /** The same for all files of one attempt. */
  readonly key: string;
  readonly name: string;
  /** Whether `name` is the full name, and not only a user name. */
  readonly isFullName: boolean;
}

/** `Student 1_4711_assignsubmission_onlinetext_`, as a folder or as the start of a file name. */
const MOODLE = /^(.+)_(\d+)_assignsubmission_/;
/** `Homework 1_student1_attempt_2026-10-05-14-30-00`, followed by `.txt` for the receipt or by `_` and a file name. */
const BLACKBOARD = /^.+_([^_]+)_attempt_\d{4}(?:-\d\d){5}/;
/**
 * `lastfirst_LATE_4711_81500_file.txt`, or `lastfirst_4711_link.html` or `_text.html` for an entry on the page. A
 * single digit is not a user's id, as in `hw_1_1234567_name.txt`.
 */
const CANVAS = /^([^_]+)_(?:late_)?([1-9]\d+)_(?:\d{5,}_.+\.\w+$|(?:link|text)\.html$)/i;

/** `rootLength` is the length of the folder that all documents share. */
export function findLmsStudent(document: SubmittedDocument, rootLength: number): LmsStudent | null {
  // The instructor's own name for that folder or archive can look like one of Canvas's.
  const rootParts = document.path
    .slice(0, rootLength)
    .split('/')
    .filter((part) => !CANVAS.test(part));
  for (const part of [...rootParts, ...document.path.slice(rootLength).split('/')]) {
    const student = studentInName(part, document);
    if (student !== null) return student;
  }
  return null;
}

function studentInName(part: string, { text, title = '' }: SubmittedDocument): LmsStudent | null {
  const [, moodleName, moodleId] = MOODLE.exec(part) ?? [];
  if (moodleName !== undefined) return { key: `${moodleName} ${moodleId!}`, name: moodleName, isFullName: true };

  const [attempt, userName] = BLACKBOARD.exec(part) ?? [];
  if (attempt !== undefined) {
    // The receipt starts with "Name: Student 1 (student1)".
    const fullName = part === `${attempt}.txt` ? /^[^:\n]{1,20}: (.{1,200}) \(/.exec(text)?.[1] : undefined;
    return { key: attempt, name: fullName ?? userName!, isFullName: fullName !== undefined };
  }

  const [, shortName, canvasId] = CANVAS.exec(part) ?? [];
  if (shortName === undefined || isSpreadsheet(part)) return null;
  // A page's title ends with the full name, which counts if it has the same letters as the file name.
  const fullName = title.split(': ').at(-1)!.slice(0, 200);
  const isFullName = sortedLetters(fullName) === sortedLetters(shortName) && fullName !== '';
  return { key: `${shortName} ${canvasId!}`, name: isFullName ? fullName : shortName, isFullName };
}

const sortedLetters = (name: string): string =>
  (
    name
      .normalize('NFD')
      .toLowerCase()
      .match(/[\p{L}\d]/gu) ?? []
  )
    .sort()
    .join('');
