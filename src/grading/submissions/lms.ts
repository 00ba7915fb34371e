/** Finds the student to whom a file in the download of a learning management system (LMS) belongs. */
import { isSpreadsheet, type SubmittedDocument } from './documents.ts';
import { hasSameLetters, isAnonymousCanvasId, type LmsFileName, readLmsFileName } from './lms-names.ts';

export interface LmsFileOwner extends LmsFileName {
  /** Whether `name` is the full name, and not only a user name. */
  readonly isFullName: boolean;
}

/** `rootLength` is the length of the folder that all documents share. */
export function findLmsFileOwner(document: SubmittedDocument, rootLength: number): LmsFileOwner | null {
  const rootDepth = document.path.slice(0, rootLength).split('/').length - 1;
  for (const [depth, pathSegment] of document.path.split('/').entries()) {
    const fileName = readLmsFileName(pathSegment);
    if (fileName === null) continue;
    // The instructor's own name for that folder or archive, or for a list, can look like one of Canvas's.
    const isAmbiguous = fileName.lms === 'canvas' && !fileName.isLate && !isAnonymousCanvasId(fileName.id);
    if (isAmbiguous && (depth < rootDepth || isSpreadsheet(pathSegment))) continue;
    const fullName = findFullName(fileName, pathSegment, document);
    return { ...fileName, name: fullName ?? fileName.name, isFullName: fullName !== undefined };
  }
  return null;
}

function findFullName(
  { lms, name, attempt }: LmsFileName,
  pathSegment: string,
  { text, title = '' }: SubmittedDocument,
): string | undefined {
  if (lms === 'moodle') return name;
  // The receipt starts with "Name: Student 1 (student1)".
  if (lms === 'blackboard')
    return pathSegment === `${attempt}.txt` ? /^[^:\n]{1,20}: (.{1,200}) \(/.exec(text)?.[1] : undefined;
  // A page's title ends with the full name, which counts if it has the same letters as the file name.
  const fullName = title.split(': ').at(-1)!.slice(0, 200);
  return fullName !== '' && hasSameLetters(fullName, name) ? fullName : undefined;
}
