/** Finds the submissions in the arguments: links, files and folders. */
import { readdirSync, readFileSync } from 'node:fs';
import { join, sep } from 'node:path';
import { readLink } from '../../../formats/link/index.ts';
import { isJunk } from '../../../grading/submissions/documents.ts';
import { openFiles, submissionsInDocuments } from '../../../grading/submissions/finder.ts';
import { linksIn, repairLinks } from '../../../grading/submissions/links.ts';
import type { FoundSubmission, SubmittedContent, SubmittedFile } from '../../../grading/types.ts';
import { readSource, resolveUserPath, statUserPath } from '../../input.ts';
import { UsageError } from '../../options.ts';

interface CollectedSubmissions {
  readonly byStudent: FoundSubmission[];
  /** Each file is read by itself, so a file without a link is reported even if it is next to one with a link. */
  readonly byFile: FoundSubmission[];
}

/** `ownFiles` are the task and the grades, which are skipped if they are in a folder of submissions. */
export async function collectSubmissions(
  names: readonly string[],
  ownFiles: readonly string[],
): Promise<CollectedSubmissions> {
  const ownPaths = ownFiles.map(resolveUserPath);
  const byStudent: FoundSubmission[][] = [];
  const byFile: FoundSubmission[][] = [];
  // Files that follow each other are read together, because one student can have several.
  let paths: string[] = [];
  const readFiles = (): void => {
    const documents = openFiles(paths.map(lazyFile));
    byStudent.push(submissionsInDocuments(documents));
    byFile.push(documents.flatMap((document) => withoutRepeatedLinks(submissionsInDocuments([document]))));
    paths = [];
  };
  for (const name of names) {
    const stats = name === '' ? undefined : statUserPath(resolveUserPath(name));
    if (stats?.isDirectory() === false) {
      paths.push(name);
      continue;
    }
    readFiles();
    if (stats === undefined) {
      const submission = { name: '', source: name, content: await readArgument(name) };
      byStudent.push([submission]);
      byFile.push([submission]);
      continue;
    }
    paths = filesIn(name).filter((path) => !ownPaths.includes(resolveUserPath(path)));
    readFiles();
  }
  readFiles();
  return { byStudent: byStudent.flat(), byFile: byFile.flat() };
}

function withoutRepeatedLinks(submissions: readonly FoundSubmission[]): FoundSubmission[] {
  const seenLinks = new Set<string>();
  return submissions.filter(
    ({ content }) => content.kind !== 'link' || (!seenLinks.has(content.link) && seenLinks.add(content.link)),
  );
}

const withSlashes = (path: string): string => path.replaceAll(sep, '/');

function filesIn(folder: string): string[] {
  const paths = readdirSync(resolveUserPath(folder), { recursive: true, encoding: 'utf8' })
    .filter((path) => !isJunk(withSlashes(path)))
    .sort()
    .map((path) => join(folder, path))
    .filter((path) => statUserPath(resolveUserPath(path))?.isFile() === true);
  if (paths.length === 0) throw new UsageError(`The directory ${folder} contains no files.`);
  return paths;
}

/** The file is read on demand, so that a large folder is never in memory as a whole. An unreadable file is empty. */
const lazyFile = (path: string): SubmittedFile => ({
  path: withSlashes(path),
  get bytes() {
    try {
      return readFileSync(resolveUserPath(path));
    } catch {
      return new Uint8Array();
    }
  },
});

/** An argument that is not a path is a link or the name of a built-in scenario. */
async function readArgument(name: string): Promise<SubmittedContent> {
  if ((await readLink(name)).kind === 'run') return { kind: 'link', link: name };
  const [link] = linksIn(repairLinks(name));
  if (link !== undefined) return { kind: 'link', link };
  try {
    const input = await readSource(name);
    return { kind: 'file', text: input.kind === 'scenario' ? input.text : JSON.stringify(input.run) };
  } catch (error) {
    if (!(error instanceof UsageError)) throw error;
    return { kind: 'missing', problem: error.lines.join(' ') };
  }
}
