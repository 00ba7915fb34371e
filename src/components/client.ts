/** What the client knows, in the words that stand beside it on the stage and in the space-time diagram. */
import { greatest } from 'd3';
import type { ClientKnows } from '../sim/index.ts';
import type { ClientOperation, State } from '../store/index.ts';
import { selectJudges } from './question/look.ts';

/** What it has come to know last; undefined before its first write. */
export const selectClient = ({ clients }: Pick<State, 'clients'>): ClientOperation | undefined =>
  greatest(clients, (a, b) => a.since - b.since || a.request - b.request);

/** For screen readers, no more than these eyes see; a question of a lesson may be about what it knows. */
export const selectClientName = (state: State): string =>
  nameOfClient(state.viewAs === 0 && selectJudges(state) ? selectClient(state) : undefined);

/** The servers from which it waits for an answer. */
export const awaitedBy = (clients: readonly ClientKnows[]): readonly number[] => [
  ...new Set(clients.filter(({ state }) => WAITS.has(state)).map(({ target }) => target)),
];
const WAITS: ReadonlySet<ClientKnows['state']> = new Set(['asks', 'sentOn', 'tries']);

/** A list of texts, the longest first: the one that fits is shown. */
export function clientLine({ state, target, command }: ClientKnows): readonly string[] {
  switch (state) {
    case 'asks':
      return [`asks S${target} for ${command}`, `asks S${target}`];
    case 'sentOn':
      return [`sent on to S${target}`, `asks S${target}`];
    case 'tries':
      return [`tries S${target} now`, `tries S${target}`];
    case 'repeats':
      return [`sends ${command} again`, 'asks again'];
    case 'looks':
      return ['looks for a leader', 'waits'];
    case 'done':
    case 'unknown':
      return [`${state}: ${command}`, state];
    case 'gaveUp':
      return [`gave up: ${command}`, 'gave up'];
  }
}

const TOLD: Readonly<Record<ClientKnows['state'], (command: string, target: number) => string>> = {
  asks: (command, target) => `asks S${target} for ${command}, no answer yet`,
  sentOn: (command, target) => `sent on to S${target} with ${command}, no answer yet`,
  tries: (command, target) => `tries S${target} with ${command}, no answer yet`,
  repeats: (command, target) => `sends ${command} again to S${target}, no answer yet`,
  looks: (command) => `looks for a leader that takes ${command}`,
  done: (command) => `knows that ${command} is done`,
  unknown: (command) => `cannot know whether ${command} was done`,
  gaveUp: (command) => `gave up, ${command} was not done`,
};

/** For screen readers: "Client, asks S4 for x=8, no answer yet." */
export const nameOfClient = (knows: ClientKnows | undefined): string =>
  knows ? `Client, ${TOLD[knows.state](knows.command, knows.target)}.` : 'Client.';
