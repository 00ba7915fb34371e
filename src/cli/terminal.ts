import { escapeControls } from './escape-controls.mjs';

/** Where the command line writes, one line per call: a newline inside a line is printed as `\n`. */
export interface Terminal {
  /** Writes a line to standard output. */
  out(line: string): void;
  /** Writes a line to standard error. */
  err(line: string): void;
  /** Shows progress: in place on a TTY, and on separate lines otherwise. Pass '' to clear it. */
  progress(text: string): void;
}

/** Wraps a terminal so that every call writes one line of plain text, whatever a file or an argument put in it. */
export function escapingTerminal(terminal: Terminal): Terminal {
  return {
    out: (line) => terminal.out(escapeControls(line)),
    err: (line) => terminal.err(escapeControls(line)),
    progress: (text) => terminal.progress(escapeControls(text)),
  };
}

/** The minimum time between progress lines when standard error is not a TTY. */
const PROGRESS_INTERVAL_MS = 10_000;

export function processTerminal(): Terminal {
  const isTerminal = process.stderr.isTTY;
  let isProgressShown = false;
  let lastProgressAt = performance.now();
  const clear = () => {
    if (isProgressShown) process.stderr.write('\r\u001b[K');
    isProgressShown = false;
  };
  const lineWriter = (stream: NodeJS.WriteStream) => (text: string) => {
    clear();
    stream.write(`${text}\n`);
  };
  return {
    out: lineWriter(process.stdout),
    err: lineWriter(process.stderr),
    progress(text) {
      clear();
      if (text === '') return;
      if (isTerminal) process.stderr.write(text);
      else if (performance.now() - lastProgressAt > PROGRESS_INTERVAL_MS) process.stderr.write(`${text}\n`);
      else return;
      isProgressShown = isTerminal;
      lastProgressAt = performance.now();
    },
  };
}
