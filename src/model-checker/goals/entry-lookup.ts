/** Finds the entry that a question refers to. */
import type { Entry, Index, ServerId, Term } from '../../raft/index.ts';
import { formatList } from '../../sim/util/english.ts';
import { entryHeldAt, newestLeader, type World } from '../../sim/index.ts';
import { UnsupportedQueryError } from '../search-target.ts';

/** One element for each server that holds an entry at `index`. */
export const entriesAt = (world: World, index: Index): readonly Entry[] =>
  world.nodes.flatMap(({ durable }) => entryHeldAt(world, durable.log, index) ?? []);

export const termsAt = (world: World, index: Index): readonly Term[] =>
  [...new Set(entriesAt(world, index).map(({ term }) => term))].sort((a, b) => a - b);

export function existingEntry(world: World, index: Index, term: Term = defaultTermAt(world, index)): Entry {
  const entry = entriesAt(world, index).find((held) => held.term === term);
  if (entry !== undefined) return entry;
  const others = termsAt(world, index).length > 0 ? ` The logs have ${termChoice(world, index)} at that index.` : '';
  throw new UnsupportedQueryError(`No server has an entry of term ${term} at index ${index}.${others}`);
}

/** The term of the entry in the log of `server`, otherwise in the leader's log, otherwise of most copies at `index`. */
export function defaultTermAt(world: World, index: Index, server?: ServerId): Term {
  const held = entriesAt(world, index);
  if (held.length === 0) throw new UnsupportedQueryError(`No server has an entry at index ${index}.`);
  const logs = [world.nodes.find(({ id }) => id === server)?.durable.log, newestLeader(world)?.server.persistent.log];
  const [preferred] = logs.flatMap((log) => (log && entryHeldAt(world, log, index)) ?? []);
  const entry = preferred ?? held.find(({ term }) => 2 * held.filter((one) => one.term === term).length > held.length);
  if (entry !== undefined) return entry.term;
  throw new UnsupportedQueryError(
    `The logs differ at index ${index}. Specify the term of the entry that you mean: ${termChoice(world, index)}.`,
  );
}

const termChoice = (world: World, index: Index): string =>
  `term ${formatList(termsAt(world, index).map(String), 'or')}`;
