/** The cluster of a file as the run that has no commands yet, and back. Files leave out what stands at its default. */
import { DEFAULT_READ_MODE, optionsRequiredBy } from '../../../sim/settings/read-modes.ts';
import {
  defaultRun,
  findSetting,
  type InitialServer,
  parseRun,
  type Run,
  SETTINGS,
  type Settings,
  toRunSettings,
} from '../../../sim/index.ts';
import { standardName, withStandardKeys } from '../../former-names.ts';
import type { FileCluster, FileServer } from './types.ts';
import { parseLogTerms } from '../values/log-terms.ts';
import type { ProblemReporter } from './problem-reporter.ts';
import { toMicros, toMilliseconds, serverId, serverName } from '../values/schemas.ts';

export const DEFAULT_SERVERS = 5;
const DEFAULT_SEED = 1;

/** Null where something is wrong, which has been reported then. */
export function readCluster(cluster: FileCluster, report: ProblemReporter): Run | null {
  const {
    simulatorVersion,
    servers = DEFAULT_SERVERS,
    seed = DEFAULT_SEED,
    clock,
    preset,
    dials,
    initial = {},
    unsafe,
    ...options
  } = cluster;
  const fresh = defaultRun(seed, servers, preset);
  const bare = {
    ...fresh,
    simulatorVersion: simulatorVersion ?? fresh.simulatorVersion,
    clock: clock ?? fresh.clock,
    options: { ...fresh.options, ...optionsRequiredBy(options.reads ?? DEFAULT_READ_MODE), ...options },
  };
  const ruled = unsafe === undefined || unsafe.length === 0 ? bare : withOptions(bare, { unsafe });
  const dialled = withOptions(ruled, { dials: toRunSettings(readSettings(dials ?? {})) });
  const begun = Object.entries(initial).map(([name, server]) => ({ name, server: readServer(name, server) }));
  const whole = begun.length === 0 ? dialled : { ...dialled, initial: begun.map(({ server }) => server) };

  // The run is built up part by part, so that what is wrong is said of its part.
  const parts: { path: string[]; run: unknown }[] = [
    { path: ['cluster'], run: bare },
    { path: ['cluster', 'unsafe'], run: ruled },
    { path: ['cluster', 'dials'], run: dialled },
    ...begun.map(({ name, server }) => ({ path: ['cluster', 'initial', name], run: { ...ruled, initial: [server] } })),
    { path: ['cluster', 'initial'], run: whole },
  ];
  const said = new Set<string>();
  let run: Run | null = null;
  for (const part of parts) {
    const parsed = parseRun(part.run);
    run = parsed.ok ? parsed.run : null;
    if (parsed.ok || said.has(parsed.problem)) continue;
    said.add(parsed.problem);
    report(part.path, parsed.problem);
  }
  return said.size === 0 ? run : null;
}

export function writeCluster({ simulatorVersion, seed, clock, options, initial }: Run): object {
  const { servers, dials, unsafe, ...others } = options;
  const fresh = defaultRun(seed, servers);
  const changed = Object.entries(others).filter(([name, value]) => fresh.options[name as 'noop'] !== value);
  // What the way of reading would switch on must be said even where it is off.
  const implied = Object.keys(optionsRequiredBy(options.reads ?? DEFAULT_READ_MODE)).map((id) => [id, false] as const);
  const turned = SETTINGS.filter(({ id, default: usual }) => (dials[id] ?? usual) !== usual);
  return withStandardKeys({
    simulatorVersion,
    servers,
    seed,
    ...(clock === fresh.clock ? {} : { clock }),
    ...Object.fromEntries([...implied, ...changed]),
    ...(unsafe === undefined || unsafe.length === 0 ? {} : { unsafe: unsafe.map(standardName) }),
    ...(turned.length === 0
      ? {}
      : { dials: Object.fromEntries(turned.map(({ id }) => [standardName(id), writeSetting(id, dials[id]!)])) }),
    ...(initial === undefined ? {} : { initial: Object.fromEntries(initial.map(writeServer)) }),
  });
}

const withOptions = <R extends { readonly options: object }>(run: R, options: object) => ({
  ...run,
  options: { ...run.options, ...options },
});

const countsMillis = (id: string): boolean => findSetting(id)?.unit === 'ms';
const writeSetting = (id: keyof Settings, value: number): number => (countsMillis(id) ? toMilliseconds(value) : value);
function readSettings(dials: Readonly<Record<string, number>>): Record<string, number> {
  return Object.fromEntries(
    Object.entries(dials).map(([id, value]) => [id, countsMillis(id) ? toMicros(value) : value]),
  );
}

function readServer(name: string, { currentTerm, votedFor, log = '' }: FileServer): InitialServer {
  const vote = votedFor === undefined || votedFor === null ? 0 : serverId(votedFor);
  return { id: serverId(name), currentTerm, votedFor: vote, log: parseLogTerms(log) };
}

function writeServer({ id, currentTerm, votedFor, log }: InitialServer): [string, FileServer] {
  const vote = votedFor === 0 ? null : serverName(votedFor);
  return [serverName(id), { currentTerm, votedFor: vote, log: log.join(' ') }];
}
