/** `search`: asks what can happen from a moment of a run on, and prints the shortest run that shows it. */
import { writeRunLink } from '../../../formats/link/index.ts';
import { BOUNDS } from '../../../model-checker/bounds.ts';
import {
  type ModelCheckBounds,
  defaultBoundsFor,
  problemForLogs,
  getRuleNecessity,
  type WitnessRun,
  type ModelCheckQuery,
  worldAfter,
} from '../../../model-checker/index.ts';
import { parseQuery } from '../../../model-checker/parser/query-parser.ts';
import { definitionFor, resultText, queryText, statesText } from '../../../model-checker/text.ts';
import { MUTANTS } from '../../../raft/mutants/index.ts';
import { namedViolationSentence, toArray, type World } from '../../../sim/index.ts';
import { plural } from '../../../sim/util/english.ts';
import {
  UsageError,
  type ParsedArguments,
  DEFAULT_PAGE_URL,
  readNumber,
  readOptions,
  readRules,
} from '../../options.ts';
import { printRuleTables, describeEvidence } from './rule-tables.ts';
import { impossibleReasons, readSearchStart } from './start.ts';
import { searchToEnd } from './progress.ts';
import { printStartingLogs, printTargetLogs, readLogs } from '../../starting-logs.ts';
import type { Terminal } from '../../terminal.ts';

export const searchHelp = `raftarium search <scenario file, link or library name> --can "..." [options]
raftarium search --logs "1 2, 1 2, 1 3"    can these logs come about?
raftarium search --rule votesTwice         is this rule needed? "all" prints the table

Tries every order of events within bounds, from the end of a scenario or the moment of a
link on. Prints the shortest run that shows what was asked, and a link that plays it.

  --can QUESTION     you expect that it can happen
  --cannot QUESTION  you expect that it cannot

Questions (everyday wording works too, such as "Can node 3 become leader?"):
  entry 2 be lost                   a committed entry be lost
  entry 2 be overwritten on S1      a committed entry be overwritten
  entry 2 of term 3 be committed    S1 commit entry 2 (as leader)
  index 2 be committed (any entry)  S2 apply entry 2
  S3 win                            S3 win the next election
  S3 win in term 4                  S3 win without entry 2
  S1 vote for S3                    a split vote
  two leaders at the same time      two leaders in the same term
  a safety property be broken       log matching be broken
  the commit rule be broken         (stricter than Figure 3; "a safety property" includes it)
  a client read an old value        S2 applies index 3 (any condition of "Run until")
  {"leader": "S3"}                  not {"leader": "S3"} (as in "expect" of a scenario)
  S3 win before S1 crashes          (only runs in which that condition does not happen)
  S3 win while S1 is down           (S1 crashes first and does not restart)

The answer restates the question as it was understood. Any other question is rejected.

Another start:
  --at 1.5s          this moment of the run
  --logs "1 1, 1,"   servers with these logs, in place of a run; leaders append no no-op.
                     Also "1,1; 1; -", one --logs for each server, or a pasted table
                     with labels ("S1:") and an index row ("index: 7 8 9")
  --servers N        the same with so many empty logs
  --unsafe A,B       with these rules off from here on

Bounds, chosen to suit the question unless said:
  --steps N          a step is a timer, a crash, a write, or a message with its answer
  --term N           the highest term
  --writes N, --crashes N           these two and --steps may be "any"
  --flights N        messages overlap: so many may wait while other things happen
  --snapshots N, --changes N (of the members), --transfers N, --reads N
  --states N         give up after so many; it does so anyway before it takes 1 GB

  --page ADDRESS     what links begin with (default ${DEFAULT_PAGE_URL})

Exit code: 0 if it is as you expect; 1 if not; 2 for bad input; 3 if it is not finished.`;

const OPTIONS = [
  'can',
  'cannot',
  'rule',
  'at',
  'logs',
  'servers',
  'unsafe',
  ...BOUNDS.map(({ id }) => id),
  'states',
  'page',
];

export async function searchCommand(args: readonly string[], terminal: Terminal): Promise<number> {
  const given = readOptions(args, OPTIONS, terminal);
  const { can, cannot, rule, logs } = given.values;
  if (can !== undefined && cannot !== undefined) throw new UsageError('search wants --can or --cannot, not both.');
  if (rule !== undefined) return checkRuleNecessity(rule, given, terminal);
  const text = can ?? cannot;
  if (text === undefined && logs !== undefined) return searchForLogs(logs, given, terminal);
  if (text === undefined)
    throw new UsageError('search wants a question, such as --can "entry 2 be lost". --help lists more.');
  const world = await readSearchStart(given, terminal);
  const query = readQuery(text);
  return runModelCheck(world, query, defaultBoundsFor(world, query), given, terminal);
}

function readQuery(text: string): ModelCheckQuery {
  const read = parseQuery(text);
  if (read.ok) return read.query;
  const { problem, suggestions = [] } = read;
  if (suggestions.length === 0) throw new UsageError(problem);
  const heading = `The closest supported ${plural(suggestions.length, 'question', 'questions')} (--help lists more):`;
  throw new UsageError([problem, heading, ...suggestions.map((suggestion) => `  ${suggestion}`)]);
}

function checkRuleNecessity(name: string, given: ParsedArguments, terminal: Terminal): number | Promise<number> {
  rejectOtherOptions(
    '--rule',
    given,
    name === 'all' ? OPTIONS.filter((option) => option !== 'rule') : ['can', 'cannot', 'logs'],
  );
  if (name === 'all') {
    for (const line of printRuleTables(terminal)) terminal.out(line);
    return 0;
  }
  const [rule, ...more] = readRules('--rule', name);
  if (rule === undefined || more.length > 0) throw new UsageError('--rule wants one rule, or all.');
  const need = getRuleNecessity(rule);
  terminal.out(`${MUTANTS[rule].rule} is off: ${MUTANTS[rule].label}.`);
  if (need.kind !== 'search') {
    terminal.out(`No search shows why it is needed. ${need.why} See ${describeEvidence(need)}.`);
    return 0;
  }
  terminal.out(`The start: ${need.from}.`);
  const { run, query, bounds } = need.problem;
  return runModelCheck(worldAfter(run), query, bounds, given, terminal);
}

function searchForLogs(text: string, given: ParsedArguments, terminal: Terminal): number | Promise<number> {
  rejectOtherOptions('--logs without a question', given, []);
  const logs = readLogs(text, terminal);
  printTargetLogs(logs, terminal);
  const reasons = impossibleReasons(logs);
  if (reasons.length > 0) {
    for (const line of ['No run of Raft leads to these logs.', ...reasons]) terminal.out(line);
    return 1;
  }
  const { run, query, bounds } = problemForLogs(logs);
  return runModelCheck(worldAfter(run), query, bounds, given, terminal);
}

function rejectOtherOptions(what: string, { names, values }: ParsedArguments, others: readonly string[]): void {
  const options = ['at', 'servers', 'unsafe', ...others].filter((option) => option in values);
  const [extra] = [...names.map((name) => `“${name}”`), ...options.map((option) => `--${option}`)];
  if (extra !== undefined) throw new UsageError(`${what} brings its own start and question, and takes no ${extra}.`);
}

async function runModelCheck(
  world: World,
  asked: ModelCheckQuery,
  usual: ModelCheckBounds,
  { values }: ParsedArguments,
  terminal: Terminal,
): Promise<number> {
  const bounds = { ...usual, ...readBounds(values) };
  const maxStates = values['states'] === undefined ? Infinity : readNumber('--states', values['states'], 1, 1e9);
  const { query, notes, progress, assumptions, seconds } = searchToEnd(world, asked, bounds, terminal, maxStates);
  const { result, states } = progress;
  printStartingLogs(world, terminal);
  terminal.out(queryText(query));
  for (const note of [definitionFor(query), ...notes]) if (note !== '') terminal.out(`  ${note}`);
  terminal.out(resultText(progress, bounds));
  if (result?.kind === 'found') await printResult(result.witness, query, values['page'] ?? DEFAULT_PAGE_URL, terminal);
  else {
    for (const sentence of assumptions) terminal.out(sentence);
    if (bounds.flights === 0) terminal.out('Some runs need messages that overlap: --flights 1 tries those, too.');
  }
  terminal.out(`${statesText(states)} in ${seconds.toFixed(1)} s.`);
  if (result?.kind === 'unfinished') return 3;
  return (result?.kind === 'found') === (values['cannot'] === undefined) ? 0 : 1;
}

function readBounds(values: ParsedArguments['values']): Partial<ModelCheckBounds> {
  const said = BOUNDS.flatMap(({ id, min, max, allowsInfinity }) => {
    const text = values[id]?.trim().toLowerCase();
    return text === undefined
      ? []
      : [[id, allowsInfinity && text === 'any' ? Infinity : readNumber(`--${id}`, text, min, max)]];
  });
  return Object.fromEntries(said);
}

/** The link opens at the end of the run, so that `check` and another search go on from there. */
async function printResult(
  { run, start, steps }: WitnessRun,
  query: ModelCheckQuery,
  page: string,
  terminal: Terminal,
): Promise<void> {
  steps.forEach(({ description }, i) => terminal.out(`${String(i + 1).padStart(3)}  ${description}.`));
  const broken = toArray(worldAfter(run).violations).filter(({ event }) => event >= start.events);
  for (const sentence of new Set(broken.map(namedViolationSentence))) terminal.out(sentence);
  const end = steps.at(-1)?.end ?? start;
  const title = query.kind === 'expect' ? '' : queryText(query);
  terminal.out(`${page}${await writeRunLink({ run, branches: null, moment: end, end, look: {}, title })}`);
}
