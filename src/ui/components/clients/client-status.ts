/** The status text that is shown next to a client. */
import { greatest } from 'd3';
import type { LinearizabilityConflict } from '../../../history/client-verdict.ts';
import type { ClientStatus } from '../../../sim/index.ts';
import type { ClientOperationState, State } from '../../store/index.ts';
import { selectShowsVerdicts } from '../question/lesson-selectors.ts';

type OperationStatus = ClientStatus & Partial<Pick<ClientOperationState, 'result' | 'remark' | 'registers'>>;

/** Selects the client's most recently updated operation, or undefined if the client has no operations yet. */
export const selectClient = ({ clients }: Pick<State, 'clients'>, id = 1): ClientOperationState | undefined =>
  greatest(
    clients.filter(({ client }) => client === id),
    // `since` is when an operation last sent a request or ended. Ties go to the higher request id.
    (a, b) => a.since - b.since || a.request - b.request,
  );

/**
 * Whether clients are called C1, C2 and so on. A single client that only writes and has no session is just called
 * "Client".
 */
export const selectClientsAreNumbered = ({ network, verdict }: State): boolean =>
  // `verdict.clients` is 0 unless the history is checked for linearizability.
  verdict.clients > 0 || network.clients.length > 1 || network.options.sessions;

/**
 * Selects the first linearizability violation. Returns undefined if there is none, or if a lesson is hiding verdicts.
 */
export const selectConflict = (state: State): LinearizabilityConflict | undefined =>
  state.verdict.kind === 'notLinearizable' && selectShowsVerdicts(state) ? state.verdict.conflict : undefined;

/**
 * Returns the status line for a last response that the checker found to be wrong, which the client itself can't know.
 * Returns undefined if the response isn't known to be wrong.
 */
export function wrongResponseLine(
  conflict: LinearizabilityConflict | undefined,
  operation: ClientOperationState | undefined,
): LineVariants | undefined {
  if (conflict === undefined || operation === undefined) return undefined;
  const { wrong: wrongOperation, newer: currentValue, cause } = conflict;
  if (wrongOperation.id !== operation.request)
    return operation.stale && operation.returnedAt >= wrongOperation.to ? ['stale'] : undefined;
  if (cause?.kind === 'twice' && cause.write.id === wrongOperation.id) return ['executed twice', 'twice'];
  if (cause?.kind !== 'stale') return ['not linearizable', 'wrong'];
  return currentValue === null
    ? ['stale']
    : [
        `stale: ${wrongOperation.key} is now ${currentValue}`,
        `stale: ${wrongOperation.key} is ${currentValue}`,
        'stale',
      ];
}

/**
 * Selects the client's accessible name, which reveals no more than the screen does. While a lesson question is open, it
 * omits an unnumbered client's status, which could give away the answer.
 */
export function selectClientName(state: State, id = 1): string {
  const operation =
    state.viewAs === 0 && (selectClientsAreNumbered(state) || selectShowsVerdicts(state))
      ? selectClient(state, id)
      : undefined;
  const name = describeClient(operation, selectClientsAreNumbered(state) ? `C${id}` : 'Client');
  const wrong = wrongResponseLine(selectConflict(state), operation);
  return wrong ? `${name.slice(0, -1)}, ${wrong[0]}.` : name;
}

/** Returns the servers from which the given operations are waiting for a response. */
export const serversAwaitedBy = (clients: readonly ClientStatus[]): readonly number[] => [
  ...new Set(clients.filter(({ state }) => WAITING_STATES.has(state)).map(({ target }) => target)),
];
/** The request has been sent (`asks`), redirected (`sentOn`), sent to another server (`tries`) or retried (`repeats`). */
const WAITING_STATES: ReadonlySet<ClientStatus['state']> = new Set(['asks', 'sentOn', 'tries', 'repeats']);

/** Variants of one status line, longest first. The view shows the first variant that fits. */
type LineVariants = readonly string[];

export const clientStatusLine = (operation: OperationStatus): LineVariants =>
  sessionLine(operation) ?? readLine(operation) ?? writeLine(operation);

function sessionLine({
  state,
  target,
  command,
  registers: isOpeningSession,
  remark,
  result,
}: OperationStatus): LineVariants | undefined {
  // `remark` qualifies the result: the session had expired, or (`repeated`) the server returned a saved response.
  if (remark === 'expired')
    return [`${state === 'unknown' ? state : 'gave up'}: ${command}, session expired`, 'session expired', 'expired'];
  if (remark === 'repeated')
    return [`done: ${command}, saved response ${result}`, `saved response ${result}`, 'saved response', 'done'];
  return isOpeningSession && WAITING_STATES.has(state)
    ? [`opening a session with S${target}`, 'opening a session', 'registering']
    : undefined;
}

function readLine({ state, target, command, result, remark }: OperationStatus): LineVariants | undefined {
  const key = /^get (\S+)$/.exec(command)?.[1];
  if (key === undefined) return undefined;
  if (remark === 'noValue') return [`read ${key}: no value`, `${key} has no value`, 'no value'];
  const value = result || '“”';
  if (state === 'done') return [`read of ${key} returned ${value}`, `read ${key}: ${value}`, `got ${value}`, 'done'];
  if (state === 'unknown' || state === 'gaveUp')
    return [`read of ${key} got no response`, `read ${key}: no response`, 'no response'];
  // In the `looks` state the client knows no leader, and waits briefly before it tries another server.
  if (state === 'looks') return [`waiting to retry its read of ${key}`, 'waiting to retry', 'waiting'];
  if (state === 'repeats') return [`retrying its read of ${key} at S${target}`, `retrying at S${target}`, 'retrying'];
  return [`reading ${key} from S${target}`, `sent to S${target}`, `to S${target}`];
}

function writeLine({ state, target, command, result }: OperationStatus): LineVariants {
  // The result of an increment shows how many times the increment was executed.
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

/** Returns a sentence for screen readers, such as "Client, sent x=8 to S4, no response yet." */
export function describeClient(operation: OperationStatus | undefined, name = 'Client'): string {
  if (!operation) return `${name}.`;
  const [line] = sessionLine(operation) ?? readLine(operation) ?? [];
  if (line === undefined) return `${name}, ${SPOKEN_STATUS[operation.state](operation.command, operation.target)}.`;
  return `${name}, ${line}${WAITING_STATES.has(operation.state) ? ', no response yet' : ''}.`;
}
