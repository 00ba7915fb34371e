/** The numbers that identify servers, terms, entries, disk writes and client requests. */

/** Servers are numbered from 1. 0 (`NOBODY`) is used where Figure 2 has null. */
export type ServerId = number;
export const NOBODY: ServerId = 0;

/** The logical clock of §5.1. Terms start at 0, only increase, and are unrelated to real time (rule TM-4). */
export type Term = number;
/** The term of an entry that doesn't exist. */
export const NO_TERM: Term = 0;

/** A position in the log. The first entry has index 1. */
export type Index = number;
/** The position before the first entry. */
export const NO_INDEX: Index = 0;

/** Each server numbers its disk writes from 1 in the order it issues them. */
export type WriteId = number;
export const NO_WRITE: WriteId = 0;

/** The id of a client request. The client chooses it, and it is unique within a run. */
export type RequestId = number;
