/** The picture of a found run is read off the simulator, so it shows what playing the run will show. */
import { lastIndex } from '../../raft/index.ts';
import {
  CLIENT,
  forkWorld,
  heldAt,
  messageTerm,
  type Moment,
  type Node,
  rowOf,
  type SimEvent,
  takeEvent,
  toArray,
  mainViolation,
  namedViolationSentence,
  type World,
} from '../../sim/index.ts';
import { logCell } from '../../sim/log-cell.ts';
import { messageSort } from '../../sim/message-kind.ts';
import type { Played } from '../types.ts';
import { type ClusterState, type DrawnRun, type DrawnServer, type DrawnStep, MOST_ENTRIES } from './protocol.ts';

export function drawRun(from: World, { run, start, steps, decisive }: Played): DrawnRun {
  const world = forkWorld(from);
  world.run = run;
  takeUntil(world, start);
  const before = clusterIn(world);
  const drawn = steps.map(({ choice, says, end }): DrawnStep => {
    const events = takeUntil(world, end);
    const violations = toArray(world.violations);
    const rows = events
      .map((event) =>
        rowOf(
          event,
          violations.filter((violation) => violation.event === event.id),
        ),
      )
      .filter(({ fired }) => fired.length > 0);
    return { choice, says, end, rows, messages: events.flatMap(arrivalIn), after: clusterIn(world) };
  });
  const violation = mainViolation(
    toArray(world.violations)
      .filter(({ event }) => event >= start.events)
      .reverse(),
  );
  const broken = violation === undefined ? '' : namedViolationSentence(violation);
  return { run, start, decisive, broken, added: run.commands.slice(from.nextCommand), before, steps: drawn };
}

function takeUntil(world: World, end: Moment): readonly SimEvent[] {
  return Array.from({ length: end.events - world.events }, () => takeEvent(world)!);
}

function arrivalIn({ envelope, lost, after }: SimEvent): DrawnStep['messages'] {
  if (envelope === null || lost !== null || after === null || envelope.from === CLIENT) return [];
  return [{ ...messageSort(envelope), term: messageTerm(envelope) }];
}

export function clusterIn(world: World): ClusterState {
  const longest = Math.max(...world.nodes.map((node) => lastIndex(persistentOf(node).log)));
  const length = Math.min(longest, MOST_ENTRIES);
  const indices = Array.from({ length }, (_, i) => longest - length + 1 + i);
  const servers = world.nodes.map((node): DrawnServer => {
    const { id, status, server } = node;
    const { currentTerm, log } = persistentOf(node);
    const entries = indices
      .flatMap((index) => heldAt(world, log, index) ?? [])
      .map((entry) => logCell(entry, log, world));
    return { id, status, role: status === 'down' ? 'follower' : server.volatile.role.name, term: currentTerm, entries };
  });
  return { servers, longest };
}

const persistentOf = ({ status, durable, server }: Node) => (status === 'down' ? durable : server.persistent);
