/** Commands that apply to a client. */
import { isReadModeId, READ_MODE_IDS, readModeOf } from '../settings/read-modes.ts';
import { serverNames } from '../util/english.ts';
import { defineCommand } from './define.ts';
import { FIRST_CLIENT } from './params.ts';

/** Keys and values are short because they are drawn in a log cell. */
const MAX_KEY_LENGTH = 8;
const MAX_VALUE_LENGTH = 16;

const KEY_PARAM = {
  name: 'key',
  type: 'text',
  label: 'Key',
  minLength: 1,
  maxLength: MAX_KEY_LENGTH,
  alphabet: 'word',
  default: 'x',
} as const;

const CLIENT_PARAM = { name: 'client', type: 'client', label: 'Client' } as const;

export const CLIENT_COMMANDS = [
  defineCommand({
    id: 'write',
    label: 'Write',
    subject: 'client',
    key: 'W',
    params: [
      { name: 'op', type: 'choice', label: 'Operation', choices: ['set', 'delete', 'increment'], default: 'set' },
      KEY_PARAM,
      {
        name: 'value',
        type: 'text',
        label: 'Value',
        minLength: 0,
        maxLength: MAX_VALUE_LENGTH,
        alphabet: 'line',
        default: '',
      },
      { name: 'target', type: 'target', label: 'Sent to', zero: 'whoever the client thinks leads' },
      CLIENT_PARAM,
    ],
    help: 'A client changes the key-value store, through the server you choose or whoever it thinks leads. It cannot see who leads: it goes by its last answer, or guesses.',
    sentence: (args) => {
      const to = args.target === 0 ? 'whoever it thinks leads' : `S${args.target}`;
      return `${args.client === undefined ? 'A client' : `C${args.client}`} sends ${writeText(args)} to ${to}.`;
    },
    summary: () => 'Client write',
    shortSummary: (args) => writeText(args),
    consequence: 'It waits for an answer.',
  }),
  defineCommand({
    id: 'read',
    label: 'Read',
    subject: 'client',
    key: 'R',
    params: [
      KEY_PARAM,
      // `usual` is the current read mode of all clients (`setReads`).
      { name: 'way', type: 'choice', label: 'Way', choices: ['usual', ...READ_MODE_IDS], default: 'usual' },
      { name: 'target', type: 'target', label: 'Sent to', zero: 'whoever the client chooses' },
      CLIENT_PARAM,
    ],
    help: 'A client asks for the value of a key. The way in which it reads decides whether the answer can be stale.',
    sentence: ({ key, way, target, client = FIRST_CLIENT }) =>
      `C${client} reads ${key}${target === 0 ? '' : ` at S${target}`}${isReadModeId(way) ? `, ${readModeOf(way).how}` : ''}.`,
    summary: () => 'Client read',
    shortSummary: ({ key }) => `get ${key}`,
    consequence: 'It waits for an answer.',
  }),
  defineCommand({
    id: 'cutClient',
    label: 'Cut a client off',
    subject: 'client',
    key: '',
    fault: true,
    params: [CLIENT_PARAM, { name: 'servers', type: 'servers', label: 'Cut off from', mayBeEmpty: true }],
    heals: ({ servers }) => servers.length === 0,
    help: 'The client neither reaches nor hears these servers. Its links to all others work.',
    sentence: ({ client = FIRST_CLIENT, servers }) =>
      servers.length === 0
        ? `You heal the links of C${client}.`
        : `You cut C${client} off from ${serverNames(servers)}.`,
    summary: ({ client = FIRST_CLIENT, servers }) => `C${client} ${servers.length === 0 ? 'healed' : 'cut off'}`,
    consequence: 'The client is not told.',
    glyph: 'cut',
  }),
] as const;

function writeText({ op, key, value }: Readonly<Record<'op' | 'key' | 'value', string>>): string {
  if (op === 'delete') return `del ${key}`;
  return op === 'increment' ? `${key}+1` : `${key}=${value}`;
}
