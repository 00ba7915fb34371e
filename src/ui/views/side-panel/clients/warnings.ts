/** Warnings about surprising combinations of client settings. */
import type { MutantId } from '../../../../raft/mutants/index.ts';
import type { SettingId } from '../../../../sim/settings/settings.ts';
import type { NetworkState } from '../../../store/index.ts';
import { sidePanelText } from '../shared/text.ts';

const labels = {
  twice: 'Client sessions are off, so a retried write can be executed twice.',
  tooManyClients: 'There are more clients than the session limit allows, so new sessions evict older ones.',
  overridden: (clients: readonly string[]) => `This setting is overridden for ${clients.join(', ')}.`,
  noLeases: 'Leader leases are off, so lease reads fall back to ReadIndex.',
  noStickiness:
    'Leader stickiness is off, so lease reads fall back to ReadIndex. You can turn it on under Options in the Rules tab.',
  unsafe:
    'Reads can be stale: leader stickiness is off. Leases normally require leader stickiness, but that rule (LL-2) is turned off too.',
} as const;

/** The notes that are shown next to settings. */
export function settingNotes({ dials, options, clients }: NetworkState): Partial<Record<SettingId, string>> {
  // `dials` holds the shared settings, and `client.dials` holds one client's overrides.
  const notes: Partial<Record<SettingId, string>> = {};
  for (const id of clients.flatMap((client) => Object.keys(client.dials ?? {}) as SettingId[])) {
    notes[id] = labels.overridden(
      clients.flatMap((client, i) => (client.dials?.[id] === undefined ? [] : sidePanelText.client(i + 1))),
    );
  }
  const anyClientRetries = clients.some((client) => (client.dials?.retries ?? dials.retries) > 0);
  if (anyClientRetries && !options.sessions) notes.retries = `${labels.twice} ${notes.retries ?? ''}`.trim();
  // `mostSessions` is the session limit.
  if (options.sessions && dials.clients > dials.mostSessions) notes.mostSessions = labels.tooManyClients;
  return notes;
}

/** Returns a warning if leases are wanted but misconfigured, and '' otherwise. */
export function leaseWarning({ options, reads }: NetworkState, unsafe: readonly MutantId[]): string {
  if (!options.leases) return reads === 'lease' ? labels.noLeases : '';
  if (options.stickiness) return '';
  // `unsafe` lists the rules that are turned off. This id is the rule that leases require leader stickiness.
  return unsafe.includes('leasesWithoutLoyalty') ? labels.unsafe : labels.noStickiness;
}
