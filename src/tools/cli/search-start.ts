/** Where a search of the command line begins: a moment of a run, or given logs. */
import { impossibleIn, impossibleText } from '../../narration/logs.ts';
import { worldAfter } from '../../questions/index.ts';
import { MOST_SERVERS } from '../../questions/limits.ts';
import { runFrom } from '../../questions/starts.ts';
import type { Term } from '../../raft/index.ts';
import { act, forkWorld, parseRun, refusalSentence, seekTime, type World } from '../../sim/index.ts';
import { readAsOpened } from './homework.ts';
import { BadInput, type Given, readDuration, readNumber, readRules } from './options.ts';
import { play } from './play.ts';
import type { Terminal } from './terminal.ts';

export async function startOf(
  { names, values: { at, logs, servers, unsafe } }: Given,
  terminal: Terminal,
): Promise<World> {
  if ([...names, logs, servers].filter((start) => start !== undefined).length !== 1) {
    throw new BadInput(
      'search wants one start: a file, a link, a name, --logs or --servers. Links and questions want quotes.',
    );
  }
  const [name] = names;
  if (name === undefined && at !== undefined)
    throw new BadInput('--at names a moment of a file, a link or a scenario.');
  const world = name === undefined ? given(logs, servers) : await momentIn(name, at, terminal);
  for (const rule of unsafe === undefined ? [] : readRules('--unsafe', unsafe)) {
    const refusal = world.unsafe.includes(rule) ? null : act(world, 'setRule', { rule, state: 'off' }).refusal;
    if (refusal !== null) throw new BadInput(`--unsafe: ${refusalSentence(refusal)}`);
  }
  return world;
}

async function momentIn(name: string, at: string | undefined, terminal: Terminal): Promise<World> {
  const until = at === undefined ? undefined : readDuration('--at', at);
  const source = await readAsOpened(name);
  if (source.kind === 'run' && source.end === null && until === undefined) return worldAfter(source.run);
  const { history, failures, notice } = play(source, { until });
  if (notice !== '') terminal.out(notice);
  // From another state than its author meant, any answer would mislead.
  const failed = failures.find(({ path }) => path[0] === 'steps');
  if (failed !== undefined) throw new BadInput(`${name} does not play as it is written: ${failed.problem}`);
  if (until !== undefined) seekTime(history, until);
  return forkWorld(history.world);
}

function given(text: string | undefined, servers = ''): World {
  if (text === undefined) return worldAfter(runFrom({ servers: readNumber('--servers', servers, 1, MOST_SERVERS) }));
  const logs = readLogs(text).map((log) => log.join(' '));
  const parsed = parseRun(runFrom({ servers: logs.length, logs }));
  if (!parsed.ok) throw new BadInput(`--logs: ${parsed.problem}`);
  return worldAfter(parsed.run);
}

const LAST_TERM = 99;
const LONGEST_LOG = 50;

/** Terms with blanks between them; a comma, a semicolon, a slash or a line ends a log. A dash is an empty one. */
export function readLogs(text: string): readonly (readonly Term[])[] {
  const logs = text
    .trim()
    .split(/[,;/|]\s*|\n/)
    .map((log) => (log.trim() === '-' ? [] : (log.match(/\S+/g) ?? [])));
  if (logs.length > MOST_SERVERS || logs.some(({ length }) => length > LONGEST_LOG)) {
    throw new BadInput(
      `--logs takes up to ${MOST_SERVERS} logs of up to ${LONGEST_LOG} entries, such as "1 1 2, 1 1, 1".`,
    );
  }
  return logs.map((log, i) => log.map((term) => readNumber(`--logs: each term of S${i + 1}`, term, 1, LAST_TERM)));
}

/** In whichever terms the servers are by now. Null where no reason is known. */
export function whyImpossible(logs: readonly (readonly Term[])[]): string | null {
  const impossible = impossibleIn(logs.map((log, i) => ({ id: i + 1, currentTerm: 2 * LAST_TERM, log })));
  return impossible && impossibleText(impossible);
}
