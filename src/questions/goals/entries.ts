/** Questions about an entry: whether it can be lost, and who can lead without it. */
import { leads } from '../../explorer/facts.ts';
import { NO_GHOST } from '../../explorer/known.ts';
import type { Event } from '../../explorer/types.ts';
import { type Entry, entryAt, type Index, type Log, type Server, type ServerId, type Term } from '../../raft/index.ts';
import { sameEntry } from '../../raft/log.ts';
import { listed } from '../../sim/english.ts';
import { heldAt, newestLeader, type World } from '../../sim/index.ts';
import { type Aim, Unaskable } from './aim.ts';
import { type Watched, watching } from './watching.ts';

export function entryLost(world: World, index: Index, term?: Term): Aim<null> {
  const entry = entryMeant(world, index, term);
  // A snapshot does not show what it covers.
  const covering = world.nodes.map(({ durable }) => durable.log).filter(({ base }) => base.index >= index);
  const isReplaced = covering.some((log) => !sameEntry(heldAt(world, log, index) ?? entry, entry));
  return { observer: NO_GHOST, goal: { reached: ({ servers }) => isReplaced || isLost(entry, servers) } };
}

/** Also one that a broken rule has made a server take for committed: a client may have been told so. */
export function committedLost(world: World): Aim<Watched> {
  return {
    observer: watching(world, [], ['ledger']),
    goal: {
      reached({ servers, ghost: { ghost } }) {
        const { items, length } = ghost.ledger;
        for (let i = length - 1; i >= 0; i--) {
          const { entry } = items[i]!;
          if (isLost(entry, servers)) return true;
          // Log Matching (§5.3): all then hold those before it, too.
          if (!world.astray && servers.every(({ persistent }) => holds(persistent.log, entry))) break;
        }
        return false;
      },
    },
  };
}

export function wins(world: World, server: ServerId, lacking?: Index): Aim<null> {
  const entry = lacking === undefined ? null : entryMeant(world, lacking);
  const elects = ({ before: { server: before }, after: { server: after } }: Event) =>
    after.id === server && leads(after) && !leads(before) && (entry === null || !holds(after.persistent.log, entry));
  return { observer: NO_GHOST, named: [server], goal: { happens: elects } };
}

/** What a snapshot covers was committed before, and judged then. */
function holds(log: Log, entry: Entry): boolean {
  const own = entryAt(log, entry.index);
  return own === undefined ? entry.index <= log.base.index : sameEntry(own, entry);
}

function isLost(entry: Entry, servers: readonly Server[]): boolean {
  let isHeld = false;
  for (const {
    persistent: { log },
    volatile,
  } of servers) {
    if (holds(log, entry)) isHeld = true;
    else if (volatile.commitIndex >= entry.index && entryAt(log, entry.index) !== undefined) return true;
  }
  return !isHeld;
}

/** Where logs differ at the index and no term is said: the leader's, else the one that most servers hold. */
function entryMeant(world: World, index: Index, term?: Term): Entry {
  const held = world.nodes.flatMap(({ durable }) => heldAt(world, durable.log, index) ?? []);
  if (held.length === 0) throw new Unaskable(`No server holds an entry ${index}.`);
  const terms = [...new Set(held.map((entry) => entry.term))].sort((a, b) => a - b);
  const choice = `term ${listed(terms.map(String), 'or')}`;
  const leader = newestLeader(world);
  const meant = term ?? (leader && heldAt(world, leader.server.persistent.log, index)?.term) ?? commonest(held);
  if (meant === null)
    throw new Unaskable(`The logs differ at index ${index}. Say which entry you mean: that of ${choice}.`);
  const entry = held.find((one) => one.term === meant);
  if (entry === undefined)
    throw new Unaskable(`No server holds an entry ${index} of term ${meant}, only of ${choice}.`);
  return entry;
}

/** Null where no term has more than half of them. */
const commonest = (entries: readonly Entry[]): Term | null =>
  entries.find(({ term }) => 2 * entries.filter((other) => other.term === term).length > entries.length)?.term ?? null;
