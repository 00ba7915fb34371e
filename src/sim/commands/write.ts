import { invokeOperation } from '../clients/client.ts';
import { ensureClient } from '../clients/workload.ts';
import { clientCommandText } from '../state/state-machine.ts';
import { FIRST_CLIENT } from '../state/types.ts';
import { defineCommand } from './define.ts';
import { unknownServer } from '../command-handlers/preconditions.ts';

/** At most so many characters in a key and in a value: they are drawn in a log cell. */
const LONGEST_KEY = 8;
const LONGEST_VALUE = 16;

export const KEY = {
  name: 'key',
  type: 'text',
  label: 'Key',
  minLength: 1,
  maxLength: LONGEST_KEY,
  alphabet: 'word',
  default: 'x',
} as const;

export const write = defineCommand({
  id: 'write',
  label: 'Write',
  subject: 'client',
  key: 'W',
  params: [
    { name: 'op', type: 'choice', label: 'Operation', choices: ['set', 'delete', 'increment'], default: 'set' },
    KEY,
    {
      name: 'value',
      type: 'text',
      label: 'Value',
      minLength: 0,
      maxLength: LONGEST_VALUE,
      alphabet: 'line',
      default: '',
    },
    { name: 'target', type: 'target', label: 'Sent to', zero: 'whoever the client thinks leads' },
    { name: 'client', type: 'client', label: 'Client' },
  ],
  help: 'A client changes the key-value store, through the server you choose or whoever it thinks leads. It cannot see who leads: it goes by its last answer, or guesses.',
  sentence: (args) => {
    const to = args.target === 0 ? 'whoever it thinks leads' : `S${args.target}`;
    return `${args.client === undefined ? 'A client' : `C${args.client}`} sends ${clientCommandText(toClientCommand(args))} to ${to}.`;
  },
  name: () => 'Client write',
  short: ({ op, key, value }) => (op === 'delete' ? `del ${key}` : op === 'increment' ? `${key}+1` : `${key}=${value}`),
  then: 'It waits for an answer.',
  possible: (world, { target }) => (target === 0 ? null : unknownServer(world, target)),
  apply: (world, args) => {
    invokeOperation(world, ensureClient(world, args.client ?? FIRST_CLIENT), toClientCommand(args), args.target, null);
  },
});

/** What the store is asked to do. */
export function toClientCommand({
  op,
  key,
  value,
}: {
  op: string;
  key: string;
  value: string;
}): Record<string, string> {
  return op === 'set' ? { op, key, value } : { op, key };
}
