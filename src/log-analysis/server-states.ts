/** Looks up a server's state at a position in a run whose observations are in the order in which they happened. */
import { countWhile } from '../sim/util/binary-search.ts';
import type { Observation, ServerKey } from './observation.ts';

export interface ServerState extends Observation {
  readonly position: number;
}

export class ServerStates {
  readonly #observations: readonly Observation[];
  /** The positions of each server's states and starts. */
  readonly #positions = new Map<ServerKey, number[]>();

  constructor(observations: readonly Observation[]) {
    this.#observations = observations;
    observations.forEach(({ server, role, event }, position) => {
      if (role === undefined && event?.type !== 'start') return;
      if (!this.#positions.has(server)) this.#positions.set(server, []);
      this.#positions.get(server)!.push(position);
    });
  }

  /** Returns the last state before the position, unless the server has restarted since. */
  before(server: ServerKey, position: number): ServerState | undefined {
    const positions = this.#positions.get(server) ?? [];
    return this.#stateAt(positions[countWhile(positions, (other) => other < position) - 1]);
  }

  /** Returns the first state after the position, unless the server restarts first. */
  after(server: ServerKey, position: number): ServerState | undefined {
    const positions = this.#positions.get(server) ?? [];
    return this.#stateAt(positions[countWhile(positions, (other) => other <= position)]);
  }

  /** Returns every state that the server had from just before `start` to `end`. */
  during(server: ServerKey, start: number, end: number): ServerState[] {
    const positions = this.#positions.get(server) ?? [];
    const first = Math.max(0, countWhile(positions, (other) => other < start) - 1);
    return positions
      .slice(
        first,
        countWhile(positions, (other) => other <= end),
      )
      .flatMap((position) => this.#stateAt(position) ?? []);
  }

  #stateAt(position: number | undefined): ServerState | undefined {
    const observation = position === undefined ? undefined : this.#observations[position]!;
    return observation?.role === undefined ? undefined : { ...observation, position: position! };
  }
}
