/** Warns about `check` lines that pass, but mean less than their words suggest. Released stories rely on their meaning. */
import type { History } from '#history/index.ts';
import { nameOfCheck } from '#sim/checks/index.ts';
import { CHECKS, isEarlyCheck, toArray, type World } from '#sim/index.ts';
import { clientCommandText } from '#sim/state/command-text.ts';
import { linearizable, normalizeWrite } from '../../expectations/clients.ts';
import type { ExpectationName } from '../../expectations/index.ts';
import type { Scenario, ScenarioExpectation } from '../../types.ts';
import { serverId } from '../../values/schemas.ts';

type ByKey<Value> = Readonly<Record<string, Value>>;
type CaveatFinder = (history: History, value: never, scenario: Scenario) => string | undefined;

const CAVEAT_FINDERS: Readonly<Partial<Record<ExpectationName, CaveatFinder>>> = {
  holds: uncheckedLinearizability,
  breaks: onlyStricterViolation,
  leader: pausedLeader,
  currentLeader: pausedLeader,
  hasLeader: (history, expected: boolean) => (expected ? undefined : pausedLeader(history, null)),
  notRole: pausedServer,
  isCommitted: ({ world }, expected: ByKey<boolean>) => otherCase(keysWith(expected, false), writesIn(world)),
  executed: ({ world }, expected: ByKey<number>) => otherCase(keysWith(expected, 0), writesIn(world)),
  value: ({ world }, expected: ByKey<string | null>) => otherCase(keysWith(expected, null), keysIn(world)),
  hasEntry: ({ world }, byServer: ByKey<ByKey<boolean>>) =>
    otherCase(
      Object.values(byServer).flatMap((expected) => keysWith(expected, false)),
      writesIn(world),
    ),
  valueAt: ({ world }, byServer: ByKey<ByKey<string | null>>) =>
    otherCase(
      Object.values(byServer).flatMap((expected) => keysWith(expected, null)),
      keysIn(world),
    ),
};

/** `expectation` holds in the present of `history`. Returns '' if it means what it says there. */
export const findCaveat = (history: History, { name, value }: ScenarioExpectation, scenario: Scenario): string =>
  CAVEAT_FINDERS[name]?.(history, value as never, scenario) ?? '';

function uncheckedLinearizability(
  history: History,
  properties: readonly string[],
  { steps, expect }: Scenario,
): string | undefined {
  const isAnnounced = [...steps.flatMap((step) => step.expect), ...expect].some(
    ({ name, value }) => name === 'linearizable' && value === false,
  );
  if (properties.length < CHECKS.length || isAnnounced || linearizable.check(history, false) !== '') return undefined;
  return 'This check leaves out linearizability, and the client history is not linearizable. To check that too, add “check linearizable” or “check not linearizable”.';
}

function onlyStricterViolation({ world }: History, properties: readonly string[]): string | undefined {
  const violated = toArray(world.violations).map(({ check }) => check);
  if (!properties.includes('stateMachineSafety') || violated.includes('stateMachineSafety')) return undefined;
  const stricter = violated.find(isEarlyCheck)!;
  return `No two servers have applied different entries at the same index. This check passes because ${nameOfCheck(stricter)} is violated, which counts as stateMachineSafety here. To be exact, write “check breaks ${stricter}”.`;
}

const isPaused = ({ status }: World['nodes'][number]): boolean => status !== 'up' && status !== 'down';

function pausedLeader({ world: { nodes } }: History, expected: string | null): string | undefined {
  const expectedTerm = expected === null ? 0 : nodes[serverId(expected) - 1]!.server.persistent.currentTerm;
  const paused = nodes.find(
    (node) =>
      isPaused(node) &&
      node.server.volatile.role.name === 'leader' &&
      node.server.persistent.currentTerm > expectedTerm,
  );
  return (
    paused &&
    `This check leaves out S${paused.id}, which is paused, but is still the leader of term ${paused.server.persistent.currentTerm}.`
  );
}

function pausedServer({ world: { nodes } }: History, excludedRoles: ByKey<string>): string | undefined {
  const paused = keysWith(excludedRoles, 'down').find((server) => isPaused(nodes[serverId(server) - 1]!));
  return paused && `${paused} is paused. This check says only that it has not crashed.`;
}

const keysWith = <Value>(record: ByKey<Value>, value: Value): readonly string[] =>
  Object.keys(record).filter((key) => record[key] === value);

/** The commands of the clients and of the starting logs, whose entry i is x=i. */
function writesIn({ clients, run }: World): readonly string[] {
  const operations = [...toArray(clients.finishedOperations), ...clients.pendingOperations];
  return [
    ...operations.map(({ command }) => normalizeWrite(clientCommandText(command))),
    ...(run.initial ?? []).flatMap(({ log }) => log.map((_, i) => `x=${i + 1}`)),
  ];
}

const keysIn = (world: World): readonly string[] =>
  writesIn(world).flatMap((write) => /^[^=+ ]+(?=[=+])/.exec(write) ?? []);

/** Finds a text among `absent` that the story has only in another case. */
function otherCase(absent: readonly string[], written: readonly string[]): string | undefined {
  for (const text of absent) {
    const similar = written.find((other) => other.toLowerCase() === text.toLowerCase());
    if (similar !== undefined && !written.includes(text))
      return `Case matters in keys and values, so this check is about ${text}, which the story never writes. Did you mean ${similar}?`;
  }
  return undefined;
}
