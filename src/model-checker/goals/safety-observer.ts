/** The simulator's ghost and its checks, as the observer of a search. */
import { addConfigurationShape, entryShape, logShape } from '../engine/value-shapes.ts';
import { isLeading } from '../engine/predicates.ts';
import {
  addShapes,
  shapeKey,
  addServers,
  addValue,
  addPerServer,
  type HashShape,
  memoizeShape,
} from '../engine/shape.ts';
import type { ModelEvent, GhostObserver } from '../engine/types.ts';
import { type Entry, entryAt, type Index, lastIndex, type Server } from '../../raft/index.ts';
import { allTerms, type Ghost, type LeaderGhost } from '../../sim/state/ghost.ts';
import { type CheckId, toArray, type Violation, type World } from '../../sim/index.ts';
import type { AppendOnlyList } from '../../sim/util/append-only-list.ts';
import { replayEvent, createProxyWorld } from './proxy-world.ts';

export interface SafetyGhost {
  readonly ghost: Ghost;
  /** Of the properties that were asked about. */
  readonly broken: readonly CheckId[];
}

/** Who has led; what is committed, with all that decides it; which entries were ever made; which were applied first. */
export type GhostField = 'leaders' | 'ledger' | 'entries' | 'applied';

const NEEDS: Readonly<Record<CheckId, readonly GhostField[]>> = {
  electionSafety: ['leaders'],
  leaderAppendOnly: [],
  logMatching: ['entries'],
  leaderCompleteness: ['ledger'],
  stateMachineSafety: ['applied'],
  commitRule: ['ledger'],
  applyOrder: [],
};

/** Only what the properties need, and `more`, tells two ghosts apart. The rest of a ghost is not to be trusted. */
export function safetyObserver(
  prepared: World,
  properties: readonly CheckId[],
  more: readonly GhostField[] = [],
): GhostObserver<SafetyGhost> {
  const world = createProxyWorld(prepared);
  const keeps = new Set([...more, ...properties.flatMap((property) => NEEDS[property])]);
  const brokenNow = (before: readonly CheckId[]) =>
    properties.filter(
      (id) =>
        before.includes(id) ||
        toArray(world.violations).some((violation) => violation.check === id && !comparesStates(violation)),
    );
  // Nothing happens in a term that all have left, unless one of them forgets its term.
  const terms = prepared.nodes.map(({ durable }) => durable.currentTerm);
  const firstTerm = prepared.guaranteesVoid ? 0 : Math.min(...terms);
  return {
    initial: { ghost: world.ghost!, broken: brokenNow([]) },
    eventKey: (event) => (keeps.size + properties.length === 0 ? null : eventKey(event, prepared)),
    after({ ghost, broken }, event) {
      replayEvent(world, ghost, event, keeps.has('applied'));
      return { ghost: world.ghost!, broken: brokenNow(broken) };
    },
    describe(shape, { ghost, broken }) {
      addValue(shape, ...broken);
      if (keeps.has('ledger')) addShapes(shape, rowsShape(ghost.ledger));
      if (keeps.has('applied')) addShapes(shape, rowsShape(ghost.applied));
      const open = [...allTerms(ghost)].filter(({ term }) => term >= firstTerm).sort((a, b) => a.term - b.term);
      for (const { term, leaders, stretches } of open) {
        if (keeps.has('entries')) for (const { created } of stretches) addShapes(shape, rowsShape(created));
        for (const leader of keeps.has('leaders') || keeps.has('ledger') ? leaders : []) {
          addValue(shape, term);
          addServers(shape, leader.server);
          if (keeps.has('ledger')) describeUncommitted(shape, leader, ghost.ledger.length);
        }
      }
    },
  };
}

/** The search does not track state machine contents. It finds the differing entry earlier, when that entry is applied. */
const comparesStates = ({ facts }: Violation): boolean => facts['snapshot'] !== undefined;

/** All of an event that the checks look at. An acknowledgement counts even where it changes nothing at its sender. */
function eventKey(
  { id, input, before: { server: before }, after: { server: after }, response }: ModelEvent,
  start: World,
): string | number | null {
  const { to, message } = response?.flight ?? {};
  const matchIndex = message?.type === 'AppendEntriesResponse' ? message.matchIndex : 0;
  const acknowledges = matchIndex > start.ghost!.ledger.length;
  const isPublic =
    before.persistent.log !== after.persistent.log ||
    isLeading(before) !== isLeading(after) ||
    before.volatile.commitIndex < after.volatile.commitIndex ||
    before.volatile.lastApplied < after.volatile.lastApplied ||
    (start.guaranteesVoid && before.persistent.currentTerm !== after.persistent.currentTerm);
  if (!acknowledges && !isPublic) return null;
  // While the members change, the checks look at a leader in the middle of an event, too.
  if (after.persistent.log.change && (isLeading(before) || isLeading(after))) return id;
  return [after.id, input.type, acknowledges && [to, matchIndex], publicOf(before), publicOf(after)].join();
}

function publicOf(server: Server): string {
  const { persistent, volatile } = server;
  return [
    isLeading(server),
    persistent.currentTerm,
    volatile.commitIndex,
    volatile.lastApplied,
    shapeKey(logShape(persistent.log)),
  ].join();
}

const rowsShape = memoizeShape<AppendOnlyList<{ entry: Entry; committedIn?: number; claimed?: boolean }>>(
  (shape, rows) => {
    for (const { entry, committedIn = 0, claimed = false } of toArray(rows)) {
      addValue(shape, committedIn, claimed);
      addShapes(shape, entryShape(entry));
    }
  },
);

/** The ledger is never overwritten, so only what lies behind it can still matter. */
function describeUncommitted(shape: HashShape, { log, acked, configuration }: LeaderGhost, committed: Index): void {
  addConfigurationShape(shape, configuration);
  addPerServer(
    shape,
    acked.map((index) => (index > committed ? index : 0)),
  );
  for (let index = Math.max(committed, log.base.index) + 1; index <= lastIndex(log); index++) {
    addShapes(shape, entryShape(entryAt(log, index)!));
  }
}
