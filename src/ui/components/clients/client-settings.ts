/** All that is set for clients stands in one place: Inspect, with a client selected. */
import { actions, type NetworkState, type State, useStore } from '../../store/index.ts';

/** A lesson, a presentation and an embedded picture have no side panel. */
export const selectHasSidePanel = ({ lesson, presenting, embedded }: State): boolean =>
  lesson === null && !presenting && !embedded;

export function openClientSettings(): void {
  if (useStore.getState().selection.kind !== 'client') actions.select({ kind: 'client', client: 1 });
  actions.openPanel('inspect');
}

/** The arguments of `cutClient` that cut this one link, or heal it. */
export function toggleClientLinkArgs(
  { clients }: NetworkState,
  client: number,
  server: number,
): { client: number; servers: number[] } {
  const cut = clients[client - 1]?.cutFrom ?? [];
  const servers = cut.includes(server) ? cut.filter((id) => id !== server) : [...cut, server].sort((a, b) => a - b);
  return { client, servers };
}
