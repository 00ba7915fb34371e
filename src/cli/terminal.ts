import { escapeControls } from './escape-controls.mjs';

/** Where the command line writes, one line per call: a newline inside a line is printed as `\n`. */
export interface Terminal {
  /** A line of the result. */
  out(line: string): void;
  /** A line about what is wrong. */
  err(line: string): void;
  /** How far it is: in place on a terminal, on lines of its own elsewhere. '' when it is over. */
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

/** Elsewhere than on a terminal so many wall milliseconds lie between two lines of progress. */
const BETWEEN_LINES = 10_000;

export function processTerminal(): Terminal {
  const isTerminal = process.stderr.isTTY;
  let shown = false;
  let told = performance.now();
  const clear = () => {
    if (shown) process.stderr.write('\r\u001b[K');
    shown = false;
  };
  const line = (stream: NodeJS.WriteStream) => (text: string) => {
    clear();
    stream.write(`${text}\n`);
  };
  return {
    out: line(process.stdout),
    err: line(process.stderr),
    progress(text) {
      clear();
      if (text === '') return;
      if (isTerminal) process.stderr.write(text);
      else if (performance.now() - told > BETWEEN_LINES) process.stderr.write(`${text}\n`);
      else return;
      shown = isTerminal;
      told = performance.now();
    },
  };
}
