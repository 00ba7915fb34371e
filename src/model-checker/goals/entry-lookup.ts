/** Finds the entry that a model checker query refers to by its index and, optionally, its term. */
import type { Entry, Index, ServerId, Term } from '../../raft/index.ts';
import { formatList } from '../../sim/util/english.ts';
import { entryAtEvenIfCompacted, newestLeader, type World } from '../../sim/index.ts';
import { UnsupportedQueryError } from '../search-target.ts';

/** Returns the entry at `index` of each server that has one. */
export const entriesAt = (world: World, index: Index): readonly Entry[] =>
  // `durable` is a server's state on disk.
  world.nodes.flatMap(({ durable }) => entryAtEvenIfCompacted(world, durable.log, index) ?? []);

export const termsAt = (world: World, index: Index): readonly Term[] =>
  [...new Set(entriesAt(world, index).map(({ term }) => term))].sort((a, b) => a - b);

export function existingEntry(world: World, index: Index, term: Term = defaultTermAt(world, index)): Entry {
  const entry = entriesAt(world, index).find((storedEntry) => storedEntry.term === term);
  if (entry !== undefined) return entry;
  const otherTermsNote =
    termsAt(world, index).length > 0 ? ` The logs have ${termOptionsText(world, index)} at that index.` : '';
  throw new UnsupportedQueryError(`No server has an entry of term ${term} at index ${index}.${otherTermsNote}`);
}

/**
 * Chooses the term when a query gives only an index. It prefers the entry of `server`, then the leader's, then the one
 * in most of the logs that reach `index`.
 */
export function defaultTermAt(world: World, index: Index, server?: ServerId): Term {
  const storedEntries = entriesAt(world, index);
  if (storedEntries.length === 0) throw new UnsupportedQueryError(`No server has an entry at index ${index}.`);
  const logs = [world.nodes.find(({ id }) => id === server)?.durable.log, newestLeader(world)?.server.persistent.log];
  const [preferredEntry] = logs.flatMap((log) => (log && entryAtEvenIfCompacted(world, log, index)) ?? []);
  const entry =
    preferredEntry ??
    storedEntries.find(
      ({ term }) => 2 * storedEntries.filter((other) => other.term === term).length > storedEntries.length,
    );
  if (entry !== undefined) return entry.term;
  throw new UnsupportedQueryError(
    `The logs differ at index ${index}. Specify the term of the entry that you mean: ${termOptionsText(world, index)}.`,
  );
}

const termOptionsText = (world: World, index: Index): string =>
  `term ${formatList(termsAt(world, index).map(String), 'or')}`;
