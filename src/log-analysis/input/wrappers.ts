/** Takes a program's output out of the records in which Docker, Kubernetes, journald and `go test -json` store it. */
import { MAX_LINE_BYTES } from './log-file.ts';
import { removeTerminalCodes } from './terminal-codes.ts';

interface WrappedOutput {
  /** It ends with a line feed, unless the line continues in the next record. */
  readonly text: string;
  /** The stream or the Go package that printed the text. */
  readonly source: string;
  readonly goTest?: string;
}

type JsonRecord = Readonly<Record<string, unknown>>;

const JSON_WRAPPER = /^\{(?:"log": ?"|(?:"Time": ?"[^"]*", ?)?"Action": ?")|"__REALTIME_TIMESTAMP"/;
/** Kubernetes marks each part of a long line with P, and the last part with F. */
const KUBERNETES_PREFIX = /^\d{4}-\S{15,35} (stdout|stderr) ([PF]) /;
const DOCKER_FIELDS: readonly string[] = ['log', 'stream', 'time', 'attrs'];

function unwrap(line: string): WrappedOutput | null {
  if (line[0] === '2') {
    const prefix = KUBERNETES_PREFIX.exec(line);
    return prefix && { text: line.slice(prefix[0].length) + (prefix[2] === 'F' ? '\n' : ''), source: prefix[1]! };
  }
  if (line[0] !== '{' || !JSON_WRAPPER.test(line)) return null;
  let record: JsonRecord;
  try {
    record = JSON.parse(line) as JsonRecord;
  } catch {
    return null;
  }
  const { log, stream, Output: output, Package: goPackage, Test: goTest } = record;
  // A record with further fields comes from a log collector, and those fields may be all that tells servers apart.
  if (typeof log === 'string' && Object.keys(record).every((name) => DOCKER_FIELDS.includes(name)))
    return { text: typeof stream === 'string' ? log : `${log}\n`, source: textOf(stream) };
  if (typeof output === 'string') return { text: output, source: textOf(goPackage), goTest: textOf(goTest) };
  return unwrapJournalEntry(record);
}

const textOf = (value: unknown): string => (typeof value === 'string' ? value : '');

/** Returns the line that `journalctl` prints by default, because its prefix identifies the server. */
function unwrapJournalEntry(entry: JsonRecord): WrappedOutput | null {
  const date = new Date(Number(textOf(entry['__REALTIME_TIMESTAMP']) || NaN) / 1000);
  if (Number.isNaN(date.getTime())) return null;
  const message = entry['MESSAGE'];
  // A message with control characters, such as color codes, is stored as a list of bytes.
  const text = Array.isArray(message)
    ? new TextDecoder('utf-8', { fatal: false }).decode(Uint8Array.from(message.filter(Number.isInteger)))
    : textOf(message);
  const process = `${textOf(entry['SYSLOG_IDENTIFIER'] ?? entry['_COMM'])}[${textOf(entry['_PID'])}]`;
  return { text: `${date.toISOString()} ${textOf(entry['_HOSTNAME'])} ${process}: ${text}\n`, source: '' };
}

/** Returns the text that the program printed, for showing one line of a file. */
export function unwrapLine(line: string): string {
  const output = unwrap(line);
  return output === null ? line : removeTerminalCodes(output.text).trimEnd();
}

export interface LineUnwrapper {
  add(text: string, line: number): void;
  /** Call this at the end of the file. */
  flush(): void;
}

/** Passes on each line that the program printed. A line that spans several records has the number of the first. */
export function createLineUnwrapper(onLine: (text: string, line: number) => void): LineUnwrapper {
  let pendingText = '';
  let pendingLine = 0;
  let lastSource: string | null = null;
  let lastGoTest = '';
  const flush = (): void => {
    if (pendingText === '') return;
    for (const text of removeTerminalCodes(pendingText).trimEnd().split(/\r?\n/)) onLine(text, pendingLine);
    pendingText = '';
  };
  return {
    flush,
    add(text, line) {
      const output = unwrap(text);
      if (output === null) {
        flush();
        return onLine(text, line);
      }
      if (lastSource !== null && output.source !== lastSource) {
        flush();
        // Go tests several packages at the same time. A marker keeps their clusters from being read as one.
        if (output.goTest !== undefined) onLine(output.goTest === '' ? '=== NAME' : `=== RUN   ${output.goTest}`, line);
      } else if (output.goTest && output.goTest !== lastGoTest && /^ {4}\S+\.go:/.test(output.text)) {
        // The records lack the line with which `go test -v` says whose message follows.
        flush();
        onLine(`=== NAME  ${output.goTest}`, line);
      }
      lastSource = output.source;
      lastGoTest = output.goTest ?? '';
      if (pendingText === '') pendingLine = line;
      pendingText += output.text;
      if (output.text.endsWith('\n') || pendingText.length > MAX_LINE_BYTES) flush();
    },
  };
}
