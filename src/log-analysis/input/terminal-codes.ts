/**
 * Matches color and cursor codes, byte order marks and NUL characters. Log rotation and crashes leave runs of NULs, and
 * UTF-16 without a byte order mark looks like ASCII with NULs in between.
 */
const TERMINAL_CODES = /\u001b\[[\d;:?]{0,40}[A-Za-z]|\u001b\(B|[\0\uFEFF]+/g;

/** Removes what a terminal would not show. It never removes a line break. */
export const removeTerminalCodes = (text: string): string =>
  text.includes('\u001b') || text.includes('\0') || text.includes('\uFEFF') ? text.replace(TERMINAL_CODES, '') : text;
