/** Finds each student's file from Write Raft, with the names that grading gives to other submissions. */
import { CLI_LIMITS } from '#grading/limits.ts';
import { openFile, type SubmittedDocument } from '#grading/submissions/documents.ts';
import { submissionsInDocuments } from '#grading/submissions/finder.ts';
import type { FoundSubmission } from '#grading/types.ts';
import { resolveUserPath, statUserPath } from '#cli/user-path.ts';
import { UsageError } from '#cli/options.ts';
import { filesIn, lazyFile } from '#cli/commands/check/submissions.ts';

/** An upload filter may allow only text files. */
const CODE_EXTENSION = /(\.([cm]?js|ts|txt))+$/i;
const HANDLER_DEFINITION = /\b(function|const|let|var)\s+on(Start|ElectionTimeout)\b/;
const NO_CODE = 'There is no .js file with the handlers of Write Raft.';

/** The file that the grades are saved in and the LMS's gradebook are not submissions. */
export function findClassFiles(
  names: readonly string[],
  gradesName?: string,
  gradebookName?: string,
): FoundSubmission[] {
  const gradesPath = gradesName && resolveUserPath(gradesName);
  const paths = names.flatMap((name) => {
    const stats = statUserPath(resolveUserPath(name));
    if (stats === undefined) throw new UsageError(`File not found: “${name}”.`);
    return stats.isDirectory() ? filesIn(name) : name;
  });
  const isGrades = (path: string): boolean => resolveUserPath(path) === gradesPath;
  const gradebookPath = gradebookName && resolveUserPath(gradebookName);
  if (paths.some((path) => isGrades(path) && !/\.csv$/i.test(path)) || (gradebookName && isGrades(gradebookName)))
    throw new UsageError(`--csv would overwrite the input ${gradesName}. Choose another file name.`);
  const documents = [...new Set(paths)]
    .filter((path) => !isGrades(path) && resolveUserPath(path) !== gradebookPath)
    .flatMap((path) => openFile(lazyFile(path), CLI_LIMITS.fileBytes));
  if (documents.length === 0) throw new UsageError('No submissions were found.');
  return submissionsInDocuments(documents.map(markCode)).map((submission) => ({
    ...submission,
    name: submission.name.replace(CODE_EXTENSION, ''),
  }));
}

/** A `json` document is handed in as a whole, and a student's `unreadable` ones count only if there is no other. */
function markCode({ path, kind, text, title = '' }: SubmittedDocument): SubmittedDocument {
  if (kind === 'unreadable') return { path, kind, text };
  const isEmpty = CODE_EXTENSION.test(path) && text.trim() === '';
  const isCode = CODE_EXTENSION.test(path) && HANDLER_DEFINITION.test(text);
  return isCode
    ? { path, kind: 'json', text }
    : { path, kind: 'unreadable', text: isEmpty ? 'The file is empty.' : NO_CODE, title };
}
