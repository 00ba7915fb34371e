/**
 * Re-exports the parser for logs that the user types, because views may not import code from `sim`. This file is
 * separate from `safety/impossible-logs.ts` to keep the parser out of the app's first download.
 */
export * from '../sim/starting-logs/parser/index.ts';
