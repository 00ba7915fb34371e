import { countDifferences } from '../../raft/core/configuration.ts';
import { ensureClient } from '../clients/workload.ts';
import { serverNames } from '../util/english.ts';
import { cutClientFrom } from '../network/network.ts';
import { FIRST_CLIENT } from '../state/types.ts';
import { defineCommand } from './define.ts';
import { rejectCommand, unknownServer } from '../command-handlers/preconditions.ts';

export const cutClient = defineCommand({
  id: 'cutClient',
  label: 'Cut a client off',
  subject: 'client',
  key: '',
  fault: true,
  params: [
    { name: 'client', type: 'client', label: 'Client' },
    { name: 'servers', type: 'servers', label: 'Cut off from', mayBeEmpty: true },
  ],
  mends: ({ servers }) => servers.length === 0,
  help: 'The client neither reaches nor hears these servers. Its links to all others work.',
  sentence: ({ client = FIRST_CLIENT, servers }) =>
    servers.length === 0 ? `You heal the links of C${client}.` : `You cut C${client} off from ${serverNames(servers)}.`,
  name: ({ client = FIRST_CLIENT, servers }) => `C${client} ${servers.length === 0 ? 'healed' : 'cut off'}`,
  then: 'The client is not told.',
  glyph: 'cut',
  possible: (world, { client = FIRST_CLIENT, servers }) => {
    const before = world.clients.all[client - 1]?.cutFrom ?? [];
    if (countDifferences(before, servers) === 0) return rejectCommand('clientLinksAreSo', { client });
    return unknownServer(world, Math.max(1, ...servers));
  },
  apply: (world, { client = FIRST_CLIENT, servers }) => {
    cutClientFrom(world, ensureClient(world, client), servers);
  },
});
