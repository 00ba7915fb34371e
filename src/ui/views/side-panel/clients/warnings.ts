/** What the settings of clients mean together, where that may surprise. */
import type { MutantId } from '../../../../raft/mutants/index.ts';
import type { SettingId } from '../../../../sim/settings/settings.ts';
import type { NetworkState } from '../../../store/index.ts';
import { sidePanelText } from '../shared/text.ts';

const labels = {
  twice: 'Sessions are off: a write that is sent again can be executed twice.',
  crowded: 'There are more clients than sessions: they push each other out.',
  own: (clients: readonly string[]) => `Set apart for ${clients.join(', ')}.`,
  noLeases: 'Leases are off, so reads by lease fall back to ReadIndex.',
  disloyal:
    'Loyal voters are off, so reads by lease fall back to ReadIndex (LL-2). Switch them on among the options in Rules.',
  unsafe: 'Loyal voters are off, and leaders use leases all the same: LL-2 is off. Reads can be stale.',
} as const;

/** A sentence or two beside a dial. */
export function settingNotes({ dials, options, clients }: NetworkState): Partial<Record<SettingId, string>> {
  const notes: Partial<Record<SettingId, string>> = {};
  for (const id of clients.flatMap((client) => Object.keys(client.dials ?? {}) as SettingId[])) {
    notes[id] = labels.own(
      clients.flatMap((client, i) => (client.dials?.[id] === undefined ? [] : sidePanelText.client(i + 1))),
    );
  }
  const retries = clients.some((client) => (client.dials?.retries ?? dials.retries) > 0);
  if (retries && !options.sessions) notes.retries = `${labels.twice} ${notes.retries ?? ''}`.trim();
  if (options.sessions && dials.clients > dials.mostSessions) notes.mostSessions = labels.crowded;
  return notes;
}

/** '' where leases work, or nobody wants them. */
export function leaseWarning({ options, reads }: NetworkState, unsafe: readonly MutantId[]): string {
  if (!options.leases) return reads === 'lease' ? labels.noLeases : '';
  if (options.stickiness) return '';
  return unsafe.includes('leasesWithoutLoyalty') ? labels.unsafe : labels.disloyal;
}
