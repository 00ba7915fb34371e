/** The parser for typed logs, for the views. It is separate from `safety/impossible-logs.ts`, which is part of the first download. */
export * from '../sim/starting-logs/parser/index.ts';
