/** Finds the submissions that students hand in: links, files and folders. */
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { readLink } from '../../../formats/link/index.ts';
import { detectEncoding } from '../../../formats/scenario/file/encoding.ts';
import { UsageError } from '../../options.ts';
import { statUserPath, resolveUserPath, readSource, type CliInput } from '../../input.ts';

export interface Submission {
  readonly name: string;
  /** Throws `UsageError` if the submission cannot be read. */
  read(): Promise<CliInput>;
}

/** `name` can be a link, a file that contains links, a scenario, a trace, or a directory of such files. */
export function findSubmissions(name: string): readonly Submission[] {
  const stats = name === '' ? undefined : statUserPath(resolveUserPath(name));
  if (stats === undefined) return [{ name, read: () => readSubmittedLink(name) }];
  if (!stats.isDirectory()) return submissionsInFile(name);
  const files = readdirSync(resolveUserPath(name), { recursive: true, encoding: 'utf8' })
    .filter((path) => !/(^|[\\/])\./.test(path) && statUserPath(join(resolveUserPath(name), path))?.isFile() === true)
    .sort();
  if (files.length === 0) throw new UsageError(`The directory ${name} contains no files.`);
  return files.flatMap((path) => submissionsInFile(join(name, path)));
}

/** Finds the links to runs in a line of any text format, such as CSV or HTML. Such links contain `#1` and data. */
const linksIn = (line: string): readonly string[] =>
  (line.match(/[^\s"'<>]+/g) ?? []).filter((word) => /(#|%23)1.{9}/.test(word));

/** Returns one submission per distinct link, named after its line. A JSON file is a single submission. */
function submissionsInFile(name: string): readonly Submission[] {
  const text = readTextOrEmpty(name);
  if (/^\s*(\{|\/[/*])/.test(text)) return [{ name, read: () => readSource(name) }];
  const seenLinks = new Set<string>();
  const submissions = text.split('\n').flatMap((line, i) =>
    linksIn(line)
      .filter((link) => !seenLinks.has(link) && seenLinks.add(link))
      .map((link): Submission => ({ name: `${name}:${i + 1}`, read: () => readSubmittedLink(link) })),
  );
  if (submissions.length > 0) return submissions;
  return [{ name, read: () => Promise.reject(new UsageError('The file does not contain a link to a run.')) }];
}

/** Returns '' if the file cannot be read. */
function readTextOrEmpty(name: string): string {
  try {
    const bytes = readFileSync(resolveUserPath(name));
    return new TextDecoder(detectEncoding(bytes)).decode(bytes);
  } catch {
    return '';
  }
}

/** Reads a link only up to the point where it opens. Later actions in the link are not part of the submission. */
export async function readSubmittedLink(link: string): Promise<CliInput> {
  const parsed = await readLink(link);
  if (parsed.kind !== 'run') return readSource(link);
  const { run, title, moment } = parsed.sharedRun;
  return { kind: 'run', title, run, end: moment };
}
