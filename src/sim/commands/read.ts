import { invokeOperation } from '../clients/client.ts';
import { isReadModeId, READ_MODE_IDS, readModeOf } from '../settings/read-modes.ts';
import { ensureClient } from '../clients/workload.ts';
import { FIRST_CLIENT } from '../state/types.ts';
import { defineCommand } from './define.ts';
import { unknownServer } from '../command-handlers/preconditions.ts';
import { KEY } from './write.ts';

export const read = defineCommand({
  id: 'read',
  label: 'Read',
  subject: 'client',
  key: 'R',
  params: [
    KEY,
    // usual: as all clients read at that moment (`setReads`).
    { name: 'way', type: 'choice', label: 'Way', choices: ['usual', ...READ_MODE_IDS], default: 'usual' },
    { name: 'target', type: 'target', label: 'Sent to', zero: 'whoever the client chooses' },
    { name: 'client', type: 'client', label: 'Client' },
  ],
  help: 'A client asks for the value of a key. The way in which it reads decides whether the answer can be stale.',
  sentence: ({ key, way, target, client = FIRST_CLIENT }) =>
    `C${client} reads ${key}${target === 0 ? '' : ` at S${target}`}${isReadModeId(way) ? `, ${readModeOf(way).how}` : ''}.`,
  name: () => 'Client read',
  short: ({ key }) => `get ${key}`,
  then: 'It waits for an answer.',
  possible: (world, { target }) => (target === 0 ? null : unknownServer(world, target)),
  apply: (world, { key, way, target, client = FIRST_CLIENT }) => {
    invokeOperation(
      world,
      ensureClient(world, client),
      { op: 'get', key },
      target,
      isReadModeId(way) ? way : world.clients.reads,
    );
  },
});
