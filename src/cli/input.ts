/** Reads the input of a command: a file, a link, or the name of a built-in scenario. */
import { readFileSync, type Stats, statSync } from 'node:fs';
import { resolve } from 'node:path';
import { buffer } from 'node:stream/consumers';
import { readLink, type SharedRun } from '../formats/link/index.ts';
import { decodeText, type DecodedText } from '../formats/scenario/file/encoding.ts';
import { unknownNameMessage } from '../formats/scenario/values/suggestions.ts';
import { readScenario, type Scenario, type TextProblem } from '../formats/scenario/index.ts';
import { findLibraryScenario, SCENARIO_LIBRARY } from '../content/scenarios/index.ts';
import type { Moment } from '../history/index.ts';
import { defaultRun, parseRun, type Run } from '../sim/index.ts';
import { looksLikeTrace, readTraceHeader } from '../formats/trace/index.ts';
import { UsageError } from './options.ts';

export type CliInput =
  | { readonly kind: 'scenario'; readonly name: string; readonly text: string; readonly scenario: Scenario }
  /** `end` is null if the input does not say where the run ends. `title` is '' if there is no title. */
  | { readonly kind: 'run'; readonly title: string; readonly run: Run; readonly end: Moment | null };

/** The limit is high because traces and runs printed by tests can be very long. */
const MAX_BYTES = 500_000_000;

/** An existing file takes precedence over a built-in scenario of the same name. Throws `UsageError`. */
export async function readSource(name: string): Promise<CliInput> {
  const path = resolveUserPath(name);
  const stats = name === '' ? undefined : statUserPath(path);
  if (stats?.isDirectory() === false) return readFile(name, path, stats);
  const entry = findLibraryScenario(name);
  if (entry !== undefined) return readScenarioText(name, entry.text);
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

/** Reads a trace, a run or a scenario from a file or a named pipe. */
function readFile(name: string, path: string, { size }: Stats): CliInput {
  const text = textOf(name, size, () => readFileSync(path));
  if (looksLikeTrace(text)) return readTraceText(name, text);
  return readRunText(name, text) ?? readScenarioText(name, text);
}

function readTraceText(name: string, text: string): CliInput {
  const [line = ''] = text.trimStart().split('\n', 1);
  const parsed = readTraceHeader(line);
  if (!parsed.ok) throw new UsageError(`${name}:1: ${parsed.problem}`);
  return { kind: 'run', title: '', run: parsed.header.run, end: parsed.header.end };
}

/** Parses a bare run in JSON, as failing tests print it. Returns null if the text does not look like a run. */
function readRunText(name: string, text: string): CliInput | null {
  if (!/^\s*\{\s*"simulatorVersion"/.test(text)) return null;
  let raw: unknown;
  try {
    raw = JSON.parse(text);
  } catch {
    throw new UsageError(`${name}: The file looks like a saved run, but it is not valid JSON.`);
  }
  const parsed = parseRun(raw);
  if (!parsed.ok) throw new UsageError(`${name}: ${parsed.problem}`);
  return { kind: 'run', title: '', run: parsed.run, end: null };
}

function readScenarioText(name: string, text: string): CliInput {
  const read = readScenario(text);
  if (!read.ok) throw new UsageError(read.problems.map((problem) => formatProblem(name, problem)));
  return { kind: 'scenario', name, text, scenario: read.scenario };
}

/** Formats a problem as `file:line:column: ...`, which editors turn into a link. */
function formatProblem(name: string, { line, column, path, problem }: TextProblem): string {
  return `${name}${line > 0 ? `:${line}:${column}` : ''}: ${path === '' ? '' : `${path}: `}${problem}`;
}

async function readLinkInput(link: string): Promise<CliInput> {
  const parsedLink = await readLink(link);
  switch (parsedLink.kind) {
    case 'run':
      return inputFromSharedRun(parsedLink.sharedRun);
    case 'scenario': {
      const entry = findLibraryScenario(parsedLink.name);
      const names = SCENARIO_LIBRARY.map(({ name }) => name);
      if (entry === undefined)
        throw new UsageError(unknownNameMessage('There is no file or scenario named', parsedLink.name, names));
      return readScenarioText(parsedLink.name, entry.text);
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

function inputFromSharedRun({ run, end, title }: SharedRun): CliInput {
  return { kind: 'run', title, run, end };
}
