/** What a client knows, in the words that stand beside it. */
import { greatest } from 'd3';
import type { LinearizabilityConflict } from '../../../history/client-verdict.ts';
import type { ClientStatus } from '../../../sim/index.ts';
import type { ClientOperationState, State } from '../../store/index.ts';
import { selectShowsVerdicts } from '../question/lesson-selectors.ts';

type Knows = ClientStatus & Partial<Pick<ClientOperationState, 'result' | 'remark' | 'registers'>>;

/** What it has come to know last; undefined before its first operation. */
export const selectClient = ({ clients }: Pick<State, 'clients'>, id = 1): ClientOperationState | undefined =>
  greatest(
    clients.filter(({ client }) => client === id),
    (a, b) => a.since - b.since || a.request - b.request,
  );

/** One client that only writes is "the client". Where answers are checked or sessions kept, each goes by its number. */
export const selectClientsAreNumbered = ({ network, verdict }: State): boolean =>
  verdict.clients > 0 || network.clients.length > 1 || network.options.sessions;

/** The first answer that no order explains, if it may be told; else undefined. */
export const selectConflict = (state: State): LinearizabilityConflict | undefined =>
  state.verdict.kind === 'notLinearizable' && selectShowsVerdicts(state) ? state.verdict.conflict : undefined;

/** What we know of a client's last answer, and it cannot; undefined where nothing is known to be wrong with it. */
export function wrongResponseLine(
  conflict: LinearizabilityConflict | undefined,
  knows: ClientOperationState | undefined,
): Line | undefined {
  if (conflict === undefined || knows === undefined) return undefined;
  const { wrong, newer, cause } = conflict;
  if (wrong.id !== knows.request) return knows.stale && knows.returnedAt >= wrong.to ? ['stale'] : undefined;
  if (cause?.kind === 'twice' && cause.write.id === wrong.id) return ['executed twice', 'twice'];
  if (cause?.kind !== 'stale') return ['no order explains it', 'wrong'];
  return newer === null
    ? ['stale']
    : [`stale: ${wrong.key} is ${newer} by now`, `stale: ${wrong.key} is ${newer}`, 'stale'];
}

/** For screen readers, no more than these eyes see; a question of a lesson may be about what a lone writer knows. */
export function selectClientName(state: State, id = 1): string {
  const knows =
    state.viewAs === 0 && (selectClientsAreNumbered(state) || selectShowsVerdicts(state))
      ? selectClient(state, id)
      : undefined;
  const name = describeClient(knows, selectClientsAreNumbered(state) ? `C${id}` : 'Client');
  const wrong = wrongResponseLine(selectConflict(state), knows);
  return wrong ? `${name.slice(0, -1)}, ${wrong[0]}.` : name;
}

/** The servers from which it waits for an answer. */
export const serversAwaitedBy = (clients: readonly ClientStatus[]): readonly number[] => [
  ...new Set(clients.filter(({ state }) => WAITS.has(state)).map(({ target }) => target)),
];
const WAITS: ReadonlySet<ClientStatus['state']> = new Set(['asks', 'sentOn', 'tries', 'repeats']);

/** A list of texts, the longest first: the one that fits is shown. */
type Line = readonly string[];

export const clientStatusLine = (knows: Knows): Line => sessionLine(knows) ?? readLine(knows) ?? writeLine(knows);

function sessionLine({ state, target, command, registers, remark, result }: Knows): Line | undefined {
  if (remark === 'expired')
    return [`${state === 'unknown' ? state : 'gave up'}: ${command}, session expired`, 'session expired', 'expired'];
  if (remark === 'repeated')
    return [`done: ${command}, stored answer ${result}`, `stored answer ${result}`, 'stored answer', 'done'];
  return registers && WAITS.has(state) ? [`opens a session at S${target}`, 'opens a session', 'registers'] : undefined;
}

function readLine({ state, target, command, result, remark }: Knows): Line | undefined {
  const key = /^get (\S+)$/.exec(command)?.[1];
  if (key === undefined) return undefined;
  if (remark === 'noValue') return [`reads ${key}: it has no value`, `${key} has no value`, 'no value'];
  const value = result || '“”';
  if (state === 'done') return [`reads ${key}, gets ${value}`, `gets ${value}`, 'has read'];
  if (state === 'unknown' || state === 'gaveUp') return [`reads ${key}, no answer`, 'no answer'];
  if (state === 'looks') return [`looks for a server to read ${key}`, 'waits to retry', 'waits'];
  if (state === 'repeats') return [`asks S${target} for ${key} again`, 'asks again'];
  return [`reads ${key} at S${target}`, `asks S${target}`];
}

function writeLine({ state, target, command, result }: Knows): Line {
  // The answer to an increment shows how often it was executed.
  if (state === 'done' && result && /^[^=]+\+1$/.test(command))
    return [`${command} gives ${result}`, `gets ${result}`, state];
  switch (state) {
    case 'asks':
      return [`asks S${target} for ${command}`, `asks S${target}`];
    case 'sentOn':
      return [`sent on to S${target}`, `asks S${target}`];
    case 'tries':
      return [`tries S${target} now`, `tries S${target}`];
    case 'repeats':
      return [`sends ${command} again`, 'asks again'];
    case 'queued':
      return ['waits for its session', 'waits'];
    case 'looks':
      return ['looks for a leader', 'waits'];
    case 'done':
    case 'unknown':
      return [`${state}: ${command}`, state];
    case 'gaveUp':
      return [`gave up: ${command}`, 'gave up'];
  }
}

const TOLD: Readonly<Record<ClientStatus['state'], (command: string, target: number) => string>> = {
  asks: (command, target) => `asks S${target} for ${command}, no answer yet`,
  sentOn: (command, target) => `sent on to S${target} with ${command}, no answer yet`,
  tries: (command, target) => `tries S${target} with ${command}, no answer yet`,
  repeats: (command, target) => `sends ${command} again to S${target}, no answer yet`,
  queued: (command) => `waits for its session before it sends ${command}`,
  looks: (command) => `looks for a leader that takes ${command}`,
  done: (command) => `knows that ${command} is done`,
  unknown: (command) => `cannot know whether ${command} was done`,
  gaveUp: (command) => `gave up, ${command} was not done`,
};

/** For screen readers: "Client, asks S4 for x=8, no answer yet." */
export function describeClient(knows: Knows | undefined, name = 'Client'): string {
  if (!knows) return `${name}.`;
  const [line] = sessionLine(knows) ?? readLine(knows) ?? [];
  if (line === undefined) return `${name}, ${TOLD[knows.state](knows.command, knows.target)}.`;
  return `${name}, ${line}${WAITS.has(knows.state) ? ', no answer yet' : ''}.`;
}
