/** The simulator's ghost and its five checks, as the observer of a search. */
import { describeMembers, entryShape } from '../../explorer/describe.ts';
import { leads } from '../../explorer/facts.ts';
import { include, name, say, sayOfEach, type Shape, shaped } from '../../explorer/shape.ts';
import type { Event, Observer } from '../../explorer/types.ts';
import { type Entry, entryAt, type Index, lastIndex } from '../../raft/index.ts';
import { allTerms, type Ghost, type LeaderGhost } from '../../sim/checks/ghost.ts';
import { type CheckId, toArray, type World } from '../../sim/index.ts';
import type { Tail } from '../../sim/tail.ts';
import { retake, standInFor } from './stand-in.ts';

export interface Watched {
  readonly ghost: Ghost;
  /** Of the properties that were asked about. */
  readonly broken: readonly CheckId[];
}

/** Who has led; what is committed, with all that decides it; which entries were ever made. */
export type Memory = 'leaders' | 'ledger' | 'entries';

const NEEDS: Readonly<Record<CheckId, readonly Memory[]>> = {
  electionSafety: ['leaders'],
  leaderAppendOnly: [],
  logMatching: ['entries'],
  leaderCompleteness: ['ledger'],
  stateMachineSafety: ['ledger'],
};

/** Only what the properties need, and `more`, tells two ghosts apart. The rest of a ghost is not to be trusted. */
export function watching(
  prepared: World,
  properties: readonly CheckId[],
  more: readonly Memory[] = [],
): Observer<Watched> {
  const world = standInFor(prepared);
  const keeps = new Set([...more, ...properties.flatMap((property) => NEEDS[property])]);
  const brokenNow = (before: readonly CheckId[]) =>
    properties.filter((id) => before.includes(id) || toArray(world.violations).some(({ check }) => check === id));
  // Nothing happens in a term that all have left, unless one of them forgets its term.
  const terms = prepared.nodes.map(({ durable }) => durable.currentTerm);
  const firstTerm = prepared.astray ? 0 : Math.min(...terms);
  return {
    first: { ghost: world.ghost!, broken: brokenNow([]) },
    notices: (event) => isPublic(event, prepared.astray),
    after({ ghost, broken }, event) {
      retake(world, ghost, event);
      return { ghost: world.ghost!, broken: brokenNow(broken) };
    },
    describe(shape, { ghost, broken }) {
      say(shape, ...broken);
      if (keeps.has('ledger')) include(shape, rowsShape(ghost.ledger));
      const open = [...allTerms(ghost)].filter(({ term }) => term >= firstTerm).sort((a, b) => a.term - b.term);
      for (const { term, leaders, stretches } of open) {
        if (keeps.has('entries')) for (const { created } of stretches) include(shape, rowsShape(created));
        for (const leader of keeps.has('leaders') || keeps.has('ledger') ? leaders : []) {
          say(shape, term);
          name(shape, leader.server);
          if (keeps.has('ledger')) describeUncommitted(shape, leader, ghost.ledger.length);
        }
      }
    },
  };
}

/** Whether a property may speak of it. An acknowledgement counts even where it changes nothing at its sender. */
function isPublic({ input, before: { server: before }, after: { server: after } }: Event, astray: boolean): boolean {
  const { currentTerm, log } = before.persistent;
  const appends = input.type === 'message' && input.message.type === 'AppendEntriesRequest';
  if (astray && (appends || currentTerm !== after.persistent.currentTerm)) return true;
  return (
    (appends && input.message.term >= currentTerm) ||
    log !== after.persistent.log ||
    leads(before) !== leads(after) ||
    before.volatile.commitIndex < after.volatile.commitIndex
  );
}

const rowsShape = shaped<Tail<{ entry: Entry; committedIn?: number; claimed?: boolean }>>((shape, rows) => {
  for (const { entry, committedIn = 0, claimed = false } of toArray(rows)) {
    say(shape, committedIn, claimed);
    include(shape, entryShape(entry));
  }
});

/** The ledger is never overwritten, so only what lies behind it can still matter. */
function describeUncommitted(shape: Shape, { log, acked, configuration }: LeaderGhost, committed: Index): void {
  describeMembers(shape, configuration);
  sayOfEach(
    shape,
    acked.map((index) => (index > committed ? index : 0)),
  );
  for (let index = Math.max(committed, log.base.index) + 1; index <= lastIndex(log); index++) {
    include(shape, entryShape(entryAt(log, index)!));
  }
}
