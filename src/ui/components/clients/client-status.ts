/** The status text that is shown next to a client. */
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
  if (cause?.kind !== 'stale') return ['not linearizable', 'wrong'];
  return newer === null
    ? ['stale']
    : [`stale: ${wrong.key} is now ${newer}`, `stale: ${wrong.key} is ${newer}`, 'stale'];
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
    return [`done: ${command}, saved response ${result}`, `saved response ${result}`, 'saved response', 'done'];
  return registers && WAITS.has(state)
    ? [`opening a session with S${target}`, 'opening a session', 'registering']
    : undefined;
}

function readLine({ state, target, command, result, remark }: Knows): Line | undefined {
  const key = /^get (\S+)$/.exec(command)?.[1];
  if (key === undefined) return undefined;
  if (remark === 'noValue') return [`read ${key}: no value`, `${key} has no value`, 'no value'];
  const value = result || '“”';
  if (state === 'done') return [`read of ${key} returned ${value}`, `read ${key}: ${value}`, `got ${value}`, 'done'];
  if (state === 'unknown' || state === 'gaveUp')
    return [`read of ${key} got no response`, `read ${key}: no response`, 'no response'];
  if (state === 'looks') return [`waiting to retry its read of ${key}`, 'waiting to retry', 'waiting'];
  if (state === 'repeats') return [`retrying its read of ${key} at S${target}`, `retrying at S${target}`, 'retrying'];
  return [`reading ${key} from S${target}`, `sent to S${target}`, `to S${target}`];
}

function writeLine({ state, target, command, result }: Knows): Line {
  // The answer to an increment shows how often it was executed.
  if (state === 'done' && result && /^[^=]+\+1$/.test(command))
    return [`${command} returned ${result}`, `got ${result}`, state];
  switch (state) {
    case 'asks':
      return [`sent ${command} to S${target}`, `sent to S${target}`, `to S${target}`];
    case 'sentOn':
      return [`redirected to S${target}`, `sent to S${target}`, `to S${target}`];
    case 'tries':
      return [`now trying S${target}`, `trying S${target}`];
    case 'repeats':
      return [`retrying ${command}`, 'retrying'];
    case 'queued':
      return ['waiting for its session', 'waiting'];
    case 'looks':
      return ['looking for the leader', 'waiting'];
    case 'done':
    case 'unknown':
      return [`${state}: ${command}`, state];
    case 'gaveUp':
      return [`gave up: ${command}`, 'gave up'];
  }
}

const SPOKEN_STATUS: Readonly<Record<ClientStatus['state'], (command: string, target: number) => string>> = {
  asks: (command, target) => `sent ${command} to S${target}, no response yet`,
  sentOn: (command, target) => `redirected to S${target} for ${command}, no response yet`,
  tries: (command, target) => `trying ${command} at S${target}, no response yet`,
  repeats: (command, target) => `retrying ${command} at S${target}, no response yet`,
  queued: (command) => `waiting for its session before sending ${command}`,
  looks: (command) => `looking for a leader to accept ${command}`,
  done: (command) => `knows that ${command} succeeded`,
  unknown: (command) => `cannot know whether ${command} was executed`,
  gaveUp: (command) => `gave up, and ${command} was not executed`,
};

/** For screen readers: "Client, sent x=8 to S4, no response yet." */
export function describeClient(knows: Knows | undefined, name = 'Client'): string {
  if (!knows) return `${name}.`;
  const [line] = sessionLine(knows) ?? readLine(knows) ?? [];
  if (line === undefined) return `${name}, ${SPOKEN_STATUS[knows.state](knows.command, knows.target)}.`;
  return `${name}, ${line}${WAITS.has(knows.state) ? ', no response yet' : ''}.`;
}
