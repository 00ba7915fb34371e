/** The parser for logs that users type or paste. */
export { formatLog, type ParsedLog, parseLog } from './log.ts';
export { MAX_TYPED_TERM, omittedEntriesText, parseLogs } from './logs.ts';
export { type ParsedLogTable, MAX_FIRST_INDEX, missingRowText, parseLogTable } from './table.ts';
