/**
 * Evaluates the conditions about client operations. An operation's `way` is its read mode (null for a write), `asked`
 * is the server that it was last sent to, and `askedBy` is the event that sent it.
 */
import { sessionEventOf } from '../../../raft/clients/sessions.ts';
import { isLeaseRenewal } from '../../../raft/replication/heartbeat-rounds.ts';
import { FIRST_CLIENT } from '../../commands/params.ts';
import { EventMark } from '../../state/types.ts';
import { isEventAtServer } from './event-tests.ts';
import type { ConditionPredicates } from './types.ts';

export const CLIENT_PREDICATES = {
  /** Holds for manual writes and for those from `writeRate`. `server` is the one that the client contacts first. */
  clientWrites: (_, { id: eventId, operation }, { server }) =>
    operation?.invokedBy === eventId && operation.way === null && (server === 0 || operation.asked === server),
  /** Holds for manual reads and for those from `readRate`. `server` is the one that the client contacts first. */
  clientReads: (_, { id: eventId, operation }, { server }) =>
    operation?.invokedBy === eventId && operation.way !== null && (server === 0 || operation.asked === server),
  /** A late response doesn't count: its operation had already ended. */
  clientHears: (_, { operation, marks }, { outcome }) => {
    if (operation === null || operation.outcome === 'pending' || (marks & EventMark.client) === 0) return false;
    return outcome === 'any' || operation.outcome === outcome;
  },
  clientFinishes: (_, { id: eventId, operation }, { client = FIRST_CLIENT, outcome }) =>
    operation?.returnedBy === eventId &&
    operation.client === client &&
    (outcome === 'any' || operation.outcome === outcome),
  /** Holds for a retry after an unknown outcome. Following a redirect is not a retry. */
  clientRetries: (_, { id: eventId, operation }) => operation?.askedBy === eventId && operation.search === 'repeats',
  readWaits: (_, event, args) => {
    const reads = event.after?.volatile.reads;
    if (reads === undefined || !isEventAtServer(event, args.server)) return false;
    const readsBefore = event.before?.volatile.reads ?? [];
    return reads.some((read) => (args.for === 'any' || read.waitsFor === args.for) && !readsBefore.includes(read));
  },
  leaseRenewed: (_, event, { server }) => isEventAtServer(event, server) && event.fired.some(isLeaseRenewal),
  /** Sessions are part of the state machine, so this holds at each server when it applies the entry. */
  session: (_, event, { step, server }) =>
    isEventAtServer(event, server) && event.fired.some((report) => sessionEventOf(report) === step),
} satisfies Partial<ConditionPredicates>;
