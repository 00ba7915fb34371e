/** Finds the submissions that students hand in: links, files and folders. */
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { readLink } from '../../../formats/link/index.ts';
import { detectEncoding } from '../../../formats/scenario/file/encoding.ts';
import { UsageError } from '../../options.ts';
import { statUserPath, resolveUserPath, readSource, type CliInput } from '../../input.ts';

/** Something to check. */
export interface Submission {
  readonly name: string;
  /** Throws `UsageError`. */
  read(): Promise<CliInput>;
}

/** `name`: a link, a file with links in it, a scenario, a trace, or a folder of such files. */
export function findSubmissions(name: string): readonly Submission[] {
  const found = name === '' ? undefined : statUserPath(resolveUserPath(name));
  if (found === undefined) return [{ name, read: () => readSubmittedLink(name) }];
  if (!found.isDirectory()) return submissionsInFile(name);
  const files = readdirSync(resolveUserPath(name), { recursive: true, encoding: 'utf8' })
    .filter((path) => !/(^|[\\/])\./.test(path) && statUserPath(join(resolveUserPath(name), path))?.isFile() === true)
    .sort();
  if (files.length === 0) throw new UsageError(`The directory ${name} contains no files.`);
  return files.flatMap((path) => submissionsInFile(join(name, path)));
}

/** Whatever surrounds it: a list, a table, a page of a course system. */
const linksIn = (line: string): readonly string[] =>
  (line.match(/[^\s"'<>]+/g) ?? []).filter((word) => /(#|%23)1.{9}/.test(word));

/** Each link once, by its line. */
function submissionsInFile(name: string): readonly Submission[] {
  const text = textOf(name);
  if (/^\s*(\{|\/[/*])/.test(text)) return [{ name, read: () => readSource(name) }];
  const seen = new Set<string>();
  const works = text.split('\n').flatMap((line, i) =>
    linksIn(line)
      .filter((link) => !seen.has(link) && seen.add(link))
      .map((link): Submission => ({ name: `${name}:${i + 1}`, read: () => readSubmittedLink(link) })),
  );
  if (works.length > 0) return works;
  return [{ name, read: () => Promise.reject(new UsageError('The file does not contain a link to a run.')) }];
}

/** What cannot be read has no links. */
function textOf(name: string): string {
  try {
    const bytes = readFileSync(resolveUserPath(name));
    return new TextDecoder(detectEncoding(bytes)).decode(bytes);
  } catch {
    return '';
  }
}

/** What a link shows when it is opened has been handed in, not what was tried after it. */
export async function readSubmittedLink(link: string): Promise<CliInput> {
  const address = await readLink(link);
  if (address.kind !== 'run') return readSource(link);
  const { run, title, moment } = address.shared;
  return { kind: 'run', title, run, end: moment };
}
