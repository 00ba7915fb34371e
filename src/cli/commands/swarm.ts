/** `swarm`: random faults in random clusters, watched by all checks; what breaks can be opened in the page. */
import { writeRunLink } from '../../formats/link/index.ts';
import { CLIENT_MUTANTS } from '../../raft/mutants/clients.ts';
import { unknownNameMessage } from '../../formats/scenario/values/suggestions.ts';
import {
  type ClientRunResult,
  simulateClientRun,
  type ClientRunOptions,
  RETRY_POLICIES,
  SAFE_READ_MODES,
} from '../../sim/random-runs/client-runs.ts';
import { READ_MODE_IDS } from '../../sim/settings/read-modes.ts';
import { type CombinedRunResult, simulateCombinedRun } from '../../sim/random-runs/combined-runs.ts';
import { pluralize } from '../../sim/util/english.ts';
import {
  clientCommandText,
  createWorld,
  defaultRun,
  type EventId,
  namedViolationSentence,
  parseRun,
  type Run,
  takeEvent,
} from '../../sim/index.ts';
import { simulateFaultRun, type RandomRunResult, type RandomRunOptions } from '../../sim/random-runs/fault-runs.ts';
import { optionsFlagHelp } from '../option-help.ts';
import {
  UsageError,
  DEFAULT_PAGE_URL,
  readNumber,
  readOptions,
  readRange,
  readRules,
  readSwitches,
} from '../options.ts';
import type { Terminal } from '../terminal.ts';

export const swarmHelp = `raftarium swarm [options]

Simulates random runs with crashes, pauses, partitions, lost and delayed messages, writes,
snapshots, leadership transfers and membership changes, and checks safety at every event.
Then it stops the faults and requires a leader that stays in office, commits a write and
finishes or aborts every membership change. Each failure is printed with its seed and a link.

Every tenth seed also gets a combined run, which adds starting logs, several new servers at
once and busy clients, whose history must be linearizable. With --reads, --retries or
--clocks, or with a client rule off, the basic runs have busy clients too.

  --seeds A-B        which seeds (default 1-1000)
  --minutes M        run for this many minutes instead, from the first seed on
  --only KIND        basic or combined: one run of this kind for every seed
  --servers N        clusters of this size (1 to 51) instead of 1 to 7
${optionsFlagHelp(92, 'with these on and the others off', '; without it each run picks its own')}
  --unsafe A,B       with these rules off, to see that it is noticed
  --reads A,B        how clients read: any, leader, log, readIndex, lease, follower,
                     or safe for the last four
  --retries WORD     none, sessions, or blind: sent again without a session
  --clocks WORD      good, or bad: they drift, stop and jump under leases too
  --page ADDRESS     what links begin with (default ${DEFAULT_PAGE_URL})

Exit code: 0; 1 if something failed, five times at most; 2 for bad input.`;

const LAST_SEED = 0xffff_ffff;
const MAX_FAILURES = 5;
const MILLISECONDS_PER_MINUTE = 60_000;
const KINDS = ['basic', 'combined'] as const;
/** A combined run takes many times longer than a basic one, so by default only some seeds get one. */
const SEEDS_PER_COMBINED_RUN = 10;

export async function swarmCommand(args: readonly string[], terminal: Terminal): Promise<number> {
  const { names, values } = readOptions(
    args,
    ['seeds', 'minutes', 'only', 'servers', 'options', 'unsafe', 'reads', 'retries', 'clocks', 'page'],
    terminal,
  );
  if (names.length > 0)
    throw new UsageError(`swarm takes no “${names[0]}”. Its options are in raftarium swarm --help.`);
  const minutes = values['minutes'] === undefined ? Infinity : readNumber('--minutes', values['minutes'], 1, 100_000);
  const [from, to] =
    values['seeds'] === undefined
      ? [1, minutes === Infinity ? 1000 : LAST_SEED]
      : readRange('--seeds', values['seeds'], LAST_SEED);
  const options: RandomRunOptions = {
    ...(values['servers'] === undefined ? {} : { servers: readNumber('--servers', values['servers'], 1, 51) }),
    ...(values['options'] === undefined ? {} : { on: readSwitches('--options', values['options']) }),
    ...(values['unsafe'] === undefined ? {} : { unsafe: unsafeOf(values['unsafe']) }),
  };
  const clients = clientOptions(values);
  const hasClients = Object.keys(clients).length > 0 || options.unsafe?.some((id) => id in CLIENT_MUTANTS) === true;
  const only = values['only'] === undefined ? undefined : oneOf('--only', values['only'], KINDS);
  const page = values['page'] ?? DEFAULT_PAGE_URL;
  const start = performance.now();
  let [runs, events, failures] = [0, 0, 0];
  for (let seed = from; seed <= to && failures < MAX_FAILURES; seed++) {
    if (performance.now() - start > minutes * MILLISECONDS_PER_MINUTE) break;
    const kinds = only === undefined && seed % SEEDS_PER_COMBINED_RUN === 0 ? KINDS : [only ?? 'basic'];
    for (const kind of kinds) {
      const simulate = kind === 'combined' ? simulateCombinedRun : hasClients ? simulateClientRun : simulateFaultRun;
      const life: RandomRun = simulate(seed, { ...options, ...clients });
      runs++;
      events += life.events;
      if (hasFailed(life) && failures < MAX_FAILURES) {
        failures++;
        for (const line of await describeFinding(seed, life, page)) terminal.err(line);
      }
    }
    if (seed % 10 === 0) terminal.progress(progressText(seed - from + 1, to - from + 1, minutes, start));
  }
  terminal.progress('');
  terminal.out(
    `${pluralize(runs, 'random run', 'random runs')} with ${events} events: ${failures === 0 ? 'nothing failed' : `${failures} failed`}.`,
  );
  return failures === 0 ? 0 : 1;
}

type RandomRun = RandomRunResult | ClientRunResult | CombinedRunResult;

const hasFailed = (life: RandomRun): boolean => life.missing !== '' || findingIn(life) !== null;

function clientOptions({ reads, retries, clocks }: Readonly<Record<string, string | undefined>>): ClientRunOptions {
  const ways = reads?.split(',').map((way) => oneOf('--reads', way, [...READ_MODE_IDS, 'safe'] as const));
  return {
    ...(ways === undefined ? {} : { reads: ways.flatMap((way) => (way === 'safe' ? SAFE_READ_MODES : way)) }),
    ...(retries === undefined ? {} : { retrying: oneOf('--retries', retries, RETRY_POLICIES) }),
    ...(clocks === undefined ? {} : { badClocks: oneOf('--clocks', clocks, ['good', 'bad']) === 'bad' }),
  };
}

function oneOf<Word extends string>(option: string, text: string, words: readonly Word[]): Word {
  const word = words.find((one) => one.toLowerCase() === text.trim().toLowerCase());
  if (word === undefined) throw new UsageError(unknownNameMessage(`${option}: there is no`, text, words));
  return word;
}

interface Finding {
  readonly event: EventId;
  readonly sentence: string;
}

function findingIn(life: RandomRun): Finding | null {
  const [violation] = life.violations;
  if (violation !== undefined) return { event: violation.event, sentence: namedViolationSentence(violation) };
  const paused = 'pausedActivity' in life ? life.pausedActivity : null;
  if (paused !== null) return { event: paused.event, sentence: `S${paused.server} acts although it is paused.` };
  return badAnswer(life);
}

/** A history that could not be decided has not passed either. */
function badAnswer(life: RandomRun): Finding | null {
  if (!('verdict' in life) || life.verdict.kind === 'linearizable') return null;
  const { verdict, operations } = life;
  if (verdict.kind === 'undecided') {
    return {
      event: operations[verdict.at]!.invokedBy,
      sentence: `The history of ${verdict.key} could not be decided.`,
    };
  }
  const { client, command, returnedBy } = operations[verdict.conflict.operations.at(-1)!]!;
  return {
    event: returnedBy,
    sentence: `Not linearizable: no order explains the answer to C${client}’s ${clientCommandText(command)}.`,
  };
}

function progressText(seeds: number, of: number, minutes: number, start: number): string {
  const seconds = Math.round((performance.now() - start) / 1000);
  return minutes === Infinity ? `${seeds} of ${of} seeds` : `${seeds} seeds, ${seconds} of ${minutes * 60} s`;
}

const MISSING: Readonly<Record<RandomRunResult['missing'], string>> = {
  '': 'all was well',
  leader: 'nobody was elected',
  commit: 'no write was committed',
  stability: 'the leader did not stay',
  copies: 'a server was not brought level',
  members: 'a membership change neither finished nor was aborted',
  read: 'a read was not answered',
};

async function describeFinding(seed: number, life: RandomRun, page: string): Promise<string[]> {
  const found = findingIn(life);
  const what =
    found === null
      ? `after the faults stopped, ${MISSING[life.missing]}.`
      : `event ${found.event + 1}: ${found.sentence}`;
  return [
    `FAILED seed ${seed}: ${what}${'pausedActivity' in life ? ' (combined run)' : ''}`,
    `  ${page}${await linkTo(life, found)}`,
  ];
}

/** Opens at the event that broke it, or else at its end, with all that came after it known. */
function linkTo({ run, events, now }: RandomRunResult, found: Finding | null): Promise<string> {
  const end = { events, now };
  const moment = found === null ? end : momentAfter(run, found.event + 1);
  return writeRunLink({ run, branches: null, moment, end, look: {}, title: `Swarm, seed ${run.seed}` });
}

function momentAfter(run: Run, events: number): { events: number; now: number } {
  const world = createWorld(run);
  while (world.events < events) takeEvent(world);
  return { events, now: world.now };
}

/** Together they must be rules that can be off at once. */
function unsafeOf(text: string) {
  const unsafe = readRules('--unsafe', text);
  const run = defaultRun(1);
  const parsed = parseRun({ ...run, options: { ...run.options, unsafe } });
  if (!parsed.ok) throw new UsageError(`--unsafe: ${parsed.problem}`);
  return unsafe;
}
