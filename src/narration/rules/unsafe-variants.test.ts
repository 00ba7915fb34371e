import { expect, test } from 'vitest';
import { COMMANDS, parseCommand } from '../../sim/index.ts';
import { unsafeVariants } from './unsafe-variants.ts';

test('a server can be restarted with data loss', () => {
  const ways = unsafeVariants('restart', { server: 2 });
  expect(ways.map(({ label }) => label)).toEqual([
    'Restart S2 with its vote erased from disk',
    'Restart S2 with its term and vote erased from disk',
    'Restart S2 with its last log entry erased from disk',
    'Restart S2 with an empty disk',
  ]);
  for (const { args } of ways) expect(parseCommand({ name: 'restart', args }).ok).toBe(true);
});

test('no other action on a server has an unsafe variant', () => {
  const ofServers = COMMANDS.filter(({ subject }) => subject === 'server').map(({ id }) => id);
  expect(ofServers.filter((id) => unsafeVariants(id, { server: 1 }).length > 0)).toEqual(['restart']);
});
