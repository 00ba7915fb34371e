/** The size limits of a search. */
import { messagesInFlight, type World } from '../sim/index.ts';

/**
 * The limit on the search's estimate of its memory use. This leaves the rest of a gigabyte for the program and the
 * garbage collector.
 */
export const MAX_SEARCH_BYTES = 800_000_000;

export const MAX_SEARCH_SERVERS = 9;
const MAX_ENTRIES = 2000;
const MAX_MESSAGES = 500;

/** Returns an error message if the world is too large to search, and otherwise null. */
export function sizeProblem(world: World): string | null {
  const { nodes } = world;
  if (nodes.length > MAX_SEARCH_SERVERS)
    return `The model checker supports up to ${MAX_SEARCH_SERVERS} servers, but this run has ${nodes.length}.`;
  const nodeWithLongLog = nodes.find(({ server }) => server.persistent.log.length > MAX_ENTRIES);
  if (nodeWithLongLog !== undefined) {
    return `The model checker supports logs of up to ${MAX_ENTRIES} entries, but S${nodeWithLongLog.id}’s log is longer. Compact that log with a snapshot, or start from an earlier point in the run.`;
  }
  const { length: messageCount } = messagesInFlight(world);
  return messageCount > MAX_MESSAGES
    ? `The model checker can start with up to ${MAX_MESSAGES} messages in flight, but this run has ${messageCount}.`
    : null;
}
