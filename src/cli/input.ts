/** Reads the input of a command: a file, a link, or the name of a built-in scenario. */
import { readFileSync, type Stats, statSync } from 'node:fs';
import { resolve } from 'node:path';
import { buffer } from 'node:stream/consumers';
import { readLink, type SharedRun } from '../formats/link/index.ts';
import { decodeText, type DecodedText } from '../formats/scenario/file/encoding.ts';
import { unknownNameMessage } from '../formats/scenario/values/suggestions.ts';
import { findLibraryScenario, SCENARIO_LIBRARY } from '../content/scenarios/index.ts';
import { formatProblem, parseReplayInput, type ReplayInput } from '../grading/replay/input.ts';
import { defaultRun } from '../sim/index.ts';
import { UsageError } from './options.ts';

/** The limit is high because traces and runs printed by tests can be very long. */
const MAX_BYTES = 500_000_000;

/** An existing file takes precedence over a built-in scenario of the same name. Throws `UsageError`. */
export async function readSource(name: string): Promise<ReplayInput> {
  const path = resolveUserPath(name);
  const stats = name === '' ? undefined : statUserPath(path);
  if (stats?.isDirectory() === false)
    return parseText(
      name,
      textOf(name, stats.size, () => readFileSync(path)),
    );
  const entry = findLibraryScenario(name);
  if (entry !== undefined) return parseText(name, entry.text);
  if (stats !== undefined) throw new UsageError(`${name} is a directory. Specify a file instead.`);
  if (/[\\/.]|^$/.test(name) && !/[#?]/.test(name)) throw new UsageError(`File not found: “${name}”.`);
  return readLinkInput(name);
}

/**
 * Resolves a path from the user's directory. npm runs scripts in the package root and saves the original directory in
 * `INIT_CWD`.
 */
export const resolveUserPath = (name: string): string => resolve(process.env['INIT_CWD'] ?? process.cwd(), name);

/** Returns undefined on any error, because the "path" may be a link, which can be too long for a file name. */
export function statUserPath(path: string): Stats | undefined {
  try {
    return statSync(path, { throwIfNoEntry: false });
  } catch {
    return undefined;
  }
}

/** Returns the text of a file, or of standard input for `-`. Throws `UsageError`. */
export async function readTextFile(name: string): Promise<string> {
  if (name === '-') {
    const bytes = await buffer(process.stdin);
    return textOf(name, bytes.length, () => bytes);
  }
  const path = resolveUserPath(name);
  const stats = name === '' ? undefined : statUserPath(path);
  if (stats === undefined) throw new UsageError(`File not found: “${name}”.`);
  if (stats.isDirectory()) throw new UsageError(`${name} is a directory. Specify a file instead.`);
  return textOf(name, stats.size, () => readFileSync(path));
}

function textOf(name: string, size: number, read: () => Uint8Array): string {
  if (size > MAX_BYTES) throw new UsageError(`${name} is too large. The limit is ${MAX_BYTES / 1_000_000} MB.`);
  let decoded: DecodedText;
  try {
    decoded = decodeText(read());
  } catch (error) {
    throw new UsageError(`Cannot read ${name}: ${error instanceof Error ? error.message : String(error)}`);
  }
  if (!decoded.ok) throw new UsageError(formatProblem(name, decoded.problem));
  return decoded.text;
}

function parseText(name: string, text: string): ReplayInput {
  const input = parseReplayInput(name, text);
  if ('problems' in input) throw new UsageError(input.problems);
  return input;
}

async function readLinkInput(link: string): Promise<ReplayInput> {
  const parsedLink = await readLink(link);
  switch (parsedLink.kind) {
    case 'run':
      return inputFromSharedRun(parsedLink.sharedRun);
    case 'scenario': {
      const entry = findLibraryScenario(parsedLink.name);
      const names = SCENARIO_LIBRARY.map(({ name }) => name);
      if (entry === undefined)
        throw new UsageError(unknownNameMessage('There is no file or scenario named', parsedLink.name, names));
      return parseText(parsedLink.name, entry.text);
    }
    case 'cluster':
      return {
        kind: 'run',
        title: '',
        run: defaultRun(parsedLink.seed ?? 1, parsedLink.servers, parsedLink.preset),
        end: null,
      };
    case 'lesson':
    case 'page':
      throw new UsageError(
        'This link opens a page that is available only in the web app. Specify a scenario or a link to a run instead.',
      );
    case 'none':
      throw new UsageError('The link is empty. A link to a run has text after the #, such as #figure-8.');
    case 'unreadable':
      throw new UsageError(parsedLink.problem);
  }
}

function inputFromSharedRun({ run, end, title }: SharedRun): ReplayInput {
  return { kind: 'run', title, run, end };
}
