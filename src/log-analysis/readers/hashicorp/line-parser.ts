/** Finds a known message in a line of hclog's text or JSON format, or of the older plain format. */
import type { Interner } from '../interner.ts';
import { type Fields, MESSAGES } from './messages.ts';
import { parseSentence, SENTENCE_STARTS } from './sentences.ts';
import type { Statement } from './statements.ts';

const MESSAGE_START = new RegExp(
  [...new Set([...SENTENCE_STARTS, ...MESSAGES.keys()])]
    .sort((a, b) => b.length - a.length)
    .map((text) => text.replace(/[.(]/g, String.raw`\$&`))
    .join('|'),
);

/** A longer line has a long error or configuration, whose end doesn't matter. */
const MAX_MESSAGE_LENGTH = 20_000;

const TEXT_FIELD = / ([\w-]{1,30})=(?:"((?:[^"\\]|\\.)*)"|(\S*))/g;

function readTextFields(text: string): Fields {
  const values = new Map<string, string>();
  for (const [, name, quoted, bare] of text.matchAll(TEXT_FIELD))
    if (!values.has(name!)) values.set(name!, quoted ?? bare!);
  return (...names) => names.map((name) => values.get(name)).find(Boolean) ?? null;
}

/** Writes a value as the text format does, so that both formats have one parser. */
function formatJsonValue(value: unknown): string {
  if (typeof value === 'string') return value;
  if (typeof value === 'number') return String(value);
  if (typeof value !== 'object' || value === null) return '';
  const { ID: id, Address: address, IP: ip, Port: port } = value as Readonly<Record<string, unknown>>;
  if (typeof id === 'string' && typeof address === 'string') return `{Voter ${id} ${address}}`;
  if (typeof ip === 'string' && typeof port === 'number') return `${ip.includes(':') ? `[${ip}]` : ip}:${port}`;
  return '{}';
}

export interface ParsedLine {
  readonly statement: Statement;
  /** The part of the line before the message, or before the JSON record. */
  readonly prefix: string;
  /** The text that has the line's time. */
  readonly timestamp: string;
}

function parseJsonLine(text: string, start: string): ParsedLine | null {
  const recordStart = text.indexOf('{');
  let record: Readonly<Record<string, unknown>>;
  try {
    record = JSON.parse(text.slice(recordStart, text.lastIndexOf('}') + 1)) as typeof record;
  } catch {
    return null;
  }
  const message = formatJsonValue(record['@message']);
  const statement =
    MESSAGES.get(message)?.((...names) => names.map((name) => formatJsonValue(record[name])).find(Boolean) ?? null) ??
    (message.includes(start) ? parseSentence(start, message.slice(message.indexOf(start) + start.length)) : null);
  return (
    statement && { statement, prefix: text.slice(0, recordStart), timestamp: formatJsonValue(record['@timestamp']) }
  );
}

/** A message follows the logger's name or the level. Only Consul's banner has neither. */
const BEFORE_MESSAGE = /(?:\w:|[A-Z]\]) {1,3}$/;

function parseTextLine(text: string, start: string, position: number): ParsedLine | null {
  const prefix = text.slice(0, position);
  let rest = text.slice(position + start.length, position + MAX_MESSAGE_LENGTH).trimEnd();
  // A log collector has put the line in a JSON string.
  if (prefix.includes('":"')) rest = rest.replace(/(?:\\n|(?<!\\)").*/, '').replaceAll(String.raw`\"`, '"');
  const parse = MESSAGES.get(start);
  const isWholeMessage = rest === '' || rest.startsWith(': ');
  const statement = parse && isWholeMessage ? parse(readTextFields(rest)) : parseSentence(start, rest);
  const isLogged = BEFORE_MESSAGE.test(prefix.slice(-5)) || (statement?.type === 'boot' && !parse);
  return statement && isLogged ? { statement, prefix, timestamp: prefix } : null;
}

/** Replaces every string by a copy that doesn't keep the whole line in memory. */
function internStrings(value: object, intern: Interner): void {
  const record = value as Record<string, unknown>;
  for (const key in record) {
    const field = record[key];
    if (typeof field === 'string') record[key] = intern(field);
    else if (typeof field === 'object' && field !== null) internStrings(field, intern);
  }
}

export function parseLine(text: string, intern: Interner): ParsedLine | null {
  const match = MESSAGE_START.exec(text);
  if (match === null) return null;
  const parsed = text.includes('"@message"')
    ? parseJsonLine(text, match[0])
    : parseTextLine(text, match[0], match.index);
  if (parsed) internStrings(parsed.statement, intern);
  return parsed;
}
