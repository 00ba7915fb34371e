/** The door of the room: histories as lines of JSON, and back. */
export type * from './types.ts';
export { traceLines, traceSlice, type TraceSlice } from './writer.ts';
export { looksLikeTrace, playTrace, readTraceHeader } from './reader.ts';
