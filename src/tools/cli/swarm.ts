/** `swarm`: random faults in random clusters, watched by all checks; what breaks can be opened in the page. */
import { writeRun } from '../../address/index.ts';
import { CLIENTS } from '../../raft/mutants/clients.ts';
import { unknownWord } from '../../scenarios/format/nearest.ts';
import {
  type ClientsSwarmed,
  clientSwarm,
  type ClientSwarmOptions,
  RETRYING,
  SAFE_WAYS,
} from '../../sim/client-swarm.ts';
import { WAY_IDS } from '../../sim/clients/ways.ts';
import {
  commandText,
  createWorld,
  defaultRun,
  type EventId,
  parseRun,
  type Run,
  takeEvent,
  namedViolationSentence,
} from '../../sim/index.ts';
import { swarm as live, type Swarmed, type SwarmOptions } from '../../sim/swarm.ts';
import { BadInput, LOCAL_PAGE, readNumber, readOptions, readRange, readRules, readSwitches } from './options.ts';
import type { Terminal } from './terminal.ts';

export const swarmHelp = `raftarium swarm [options]

Lives random lives: crashes, pauses, partitions, lost and delayed messages, writes,
snapshots, transfers, changes of the members; then mends a majority of them and wants a
leader that stays and commits.
Every safety property is watched at every event. What fails is printed with its seed
and a link to the run.
With --reads, --retries or --clocks, or with a rule about clients off, the lives are
those of several busy clients, and what they saw must be linearizable too.

  --seeds A-B        which lives (default 1-1000)
  --minutes M        so many minutes instead, from the first seed on
  --servers N        clusters of this size (1 to 51) instead of 1 to 7
  --options A,B      with these on and the others off: preVote, checkQuorum, stickiness,
                     noop, fastBacktrack, membersAtApply, sessions, leases, monotonicReads,
                     or all of paper, etcd or hashicorp; without it each life draws its own
  --unsafe A,B       with these rules off, to see that it is noticed
  --reads A,B        how clients read: any, leader, log, readIndex, lease, follower,
                     or safe for the last four
  --retries WORD     none, sessions, or blind: sent again without a session
  --clocks WORD      good, or bad: they drift, stop and jump under leases too
  --page ADDRESS     what links begin with (default ${LOCAL_PAGE})

Exit code: 0; 1 if something failed, five times at most; 2 for bad input.`;

const LAST_SEED = 0xffff_ffff;
const MOST_FAILURES = 5;
const MINUTE = 60_000;

export async function swarm(args: readonly string[], terminal: Terminal): Promise<number> {
  const { names, values } = readOptions(
    args,
    ['seeds', 'minutes', 'servers', 'options', 'unsafe', 'reads', 'retries', 'clocks', 'page'],
    terminal,
  );
  if (names.length > 0) throw new BadInput(`swarm takes no “${names[0]}”. Its options are in raftarium swarm --help.`);
  const minutes = values['minutes'] === undefined ? Infinity : readNumber('--minutes', values['minutes'], 1, 100_000);
  const [from, to] =
    values['seeds'] === undefined
      ? [1, minutes === Infinity ? 1000 : LAST_SEED]
      : readRange('--seeds', values['seeds'], LAST_SEED);
  const options: SwarmOptions = {
    ...(values['servers'] === undefined ? {} : { servers: readNumber('--servers', values['servers'], 1, 51) }),
    ...(values['options'] === undefined ? {} : { on: readSwitches('--options', values['options']) }),
    ...(values['unsafe'] === undefined ? {} : { unsafe: unsafeOf(values['unsafe']) }),
  };
  const clients = clientOptions(values);
  const hasClients = Object.keys(clients).length > 0 || options.unsafe?.some((id) => id in CLIENTS) === true;
  const page = values['page'] ?? LOCAL_PAGE;
  const start = performance.now();
  let [lives, events, failures] = [0, 0, 0];
  for (let seed = from; seed <= to && failures < MOST_FAILURES; seed++) {
    if (performance.now() - start > minutes * MINUTE) break;
    const life: Life = hasClients ? clientSwarm(seed, { ...options, ...clients }) : live(seed, options);
    lives++;
    events += life.events;
    if (isBad(life)) {
      failures++;
      for (const line of await told(seed, life, page)) terminal.err(line);
    }
    if (lives % 10 === 0) terminal.progress(progressText(lives, to - from + 1, minutes, start));
  }
  terminal.progress('');
  terminal.out(
    `${lives} ${lives === 1 ? 'life' : 'lives'} with ${events} events: ${failures === 0 ? 'nothing failed' : `${failures} failed`}.`,
  );
  return failures === 0 ? 0 : 1;
}

type Life = Swarmed | ClientsSwarmed;

const isBad = (life: Life): boolean => life.violations.length > 0 || life.missing !== '' || badAnswer(life) !== null;

function clientOptions({ reads, retries, clocks }: Readonly<Record<string, string | undefined>>): ClientSwarmOptions {
  const ways = reads?.split(',').map((way) => oneOf('--reads', way, [...WAY_IDS, 'safe'] as const));
  return {
    ...(ways === undefined ? {} : { reads: ways.flatMap((way) => (way === 'safe' ? SAFE_WAYS : way)) }),
    ...(retries === undefined ? {} : { retrying: oneOf('--retries', retries, RETRYING) }),
    ...(clocks === undefined ? {} : { badClocks: oneOf('--clocks', clocks, ['good', 'bad']) === 'bad' }),
  };
}

function oneOf<Word extends string>(option: string, text: string, words: readonly Word[]): Word {
  const word = words.find((one) => one.toLowerCase() === text.trim().toLowerCase());
  if (word === undefined) throw new BadInput(unknownWord(`${option}: there is no`, text, words));
  return word;
}

interface Finding {
  readonly event: EventId;
  readonly sentence: string;
}

/** A history that could not be decided has not passed either. */
function badAnswer(life: Life): Finding | null {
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
    sentence: `Not linearizable: no order explains the answer to C${client}’s ${commandText(command)}.`,
  };
}

function progressText(lives: number, of: number, minutes: number, start: number): string {
  const seconds = Math.round((performance.now() - start) / 1000);
  return minutes === Infinity ? `${lives} of ${of} lives` : `${lives} lives, ${seconds} of ${minutes * 60} s`;
}

const MISSING: Readonly<Record<Swarmed['missing'], string>> = {
  '': 'all was well',
  leader: 'nobody was elected',
  commit: 'no write was committed',
  stability: 'the leader did not stay',
  copies: 'a server was not brought level',
  members: 'a change of the members did not come to its end',
  read: 'a read was not answered',
};

async function told(seed: number, life: Life, page: string): Promise<string[]> {
  const [violation] = life.violations;
  const found =
    violation === undefined ? badAnswer(life) : { event: violation.event, sentence: namedViolationSentence(violation) };
  const what =
    found === null
      ? `after a majority was mended, ${MISSING[life.missing]}.`
      : `event ${found.event + 1}: ${found.sentence}`;
  return [`FAILED seed ${seed}: ${what}`, `  ${page}${await linkTo(life, found)}`];
}

/** Opens at the event that broke it, or else at its end, with all that came after it known. */
function linkTo({ run, events, now }: Swarmed, found: Finding | null): Promise<string> {
  const end = { events, now };
  const moment = found === null ? end : momentAfter(run, found.event + 1);
  return writeRun({ run, branches: null, moment, end, look: {}, title: `Swarm, seed ${run.seed}` });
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
  if (!parsed.ok) throw new BadInput(`--unsafe: ${parsed.problem}`);
  return unsafe;
}
