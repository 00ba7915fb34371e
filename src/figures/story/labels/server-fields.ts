/** The variables that `show:` can ask for, as a sequence figure's tags and a still's columns have them. */
import type { ShowTopic } from '#formats/scenario/show-names.ts';
import { type ServerNames, withServerNames } from '#formats/server-names.ts';
import { configurationOf } from '#raft/core/configuration.ts';
import { NOBODY, type Server } from '#raft/core/types.ts';
import type { SimEvent } from '#sim/state/types.ts';
import { votersText } from './annotations.ts';
import { nameOfParty } from '../types.ts';

export const PROGRESS_FIELDS = ['nextIndex', 'matchIndex'] as const satisfies readonly ShowTopic[];

export const votedForText = ({ votedFor }: Server['persistent'], names: ServerNames | undefined): string =>
  votedFor === NOBODY ? 'none' : nameOfParty(votedFor, names);

export const votersTextOf = (server: Server, options: SimEvent['options'], names: ServerNames | undefined): string =>
  withServerNames(votersText(configurationOf(server, options)), names);

/** A leader's value for each of the other servers. The list is empty for any other role. */
export function progressOf(
  { id, volatile: { role } }: Server,
  field: (typeof PROGRESS_FIELDS)[number],
): readonly (readonly [server: number, value: number])[] {
  if (role.name !== 'leader') return [];
  return Object.entries(role[field]).flatMap(([other, value]) =>
    Number(other) === NOBODY || Number(other) === id || value === undefined ? [] : [[Number(other), value] as const],
  );
}
