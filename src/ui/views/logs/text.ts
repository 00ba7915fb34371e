/** Every word of the logs. */
import type { IncomingSnapshot } from '../../components/incoming-snapshot.ts';
import { formatCount, formatUpTo } from '../../../narration/index.ts';

const SPOKEN = [
  { form: /^get (\S+)$/, spoken: 'read $1' },
  { form: /^register$/, spoken: 'open a session' },
  { form: /^del (.+)$/s, spoken: 'delete $1' },
  { form: /^([^=]+)=(.*)$/s, spoken: 'set $1 to $2' },
  { form: /^(.+)\+1$/s, spoken: 'add one to $1' },
];

/** A command as it is spoken: 'set x to 4'. */
export function spokenCommand(command: string): string {
  if (command === '') return 'no-op';
  const found = SPOKEN.find(({ form }) => form.test(command));
  return found ? command.replace(found.form, found.spoken) : command;
}

const states = {
  committed: 'committed',
  majority: 'on a majority, not committed',
  open: 'not committed',
  removed: 'not committed',
  starting: 'from the starting logs',
} as const;

const upTo = (last: number): string => (last === 1 ? 'Entry 1' : `Entries 1 to ${formatCount(last)}`);

export const logsText = {
  logs: 'Logs',
  logsAt: (clock: string) => `Logs at ${clock} s`,
  grid: 'Logs of all servers',
  index: 'Index',
  whatIsEntry: 'entry = term + command',
  whatIsNumber: 'number in a cell = term',
  branch: (id: number) => `branch ${id}`,
  onDisk: 'on disk',
  inMemory: 'in memory, not on disk',
  hollow: 'a crash resets commitIndex, not the log',
  empty: 'No entries yet. A client write adds one.',
  earlier: 'Earlier entries',
  later: 'Later entries',
  newest: 'Newest',
  members: (members: string) => `members ${members}`,
  repeats: (index: number) => `a copy of entry ${index} that is not executed`,
  store: 'store',
  noValue: (key: string) => `no ${key}`,
  holds: (text: string) => `Its store has ${text}.`,
  goesBy: 'goes by',
  goesByMembers: (members: string) => `Goes by the members ${members}.`,
  usesLatest: 'a server uses its latest configuration',
  usesApplied: 'a server uses its applied configuration',
  knows: 'knows',
  applied: 'applied',
  server: (id: number, commitIndex: number, lastApplied: number, status: string) =>
    // A crash takes both with it (PS-4).
    status === 'down'
      ? `S${id}, down.`
      : `S${id}, ${status === 'up' ? '' : `${status}, `}commitIndex ${commitIndex}, applied to ${lastApplied}.`,
  entry: (index: number, id: number, term: number, command: string, state: keyof typeof states, applied: boolean) =>
    `Entry ${index} at S${id}, term ${term}, ${spokenCommand(command)}, ${states[state]}${applied ? ', applied' : ''}${state === 'removed' ? ', will be removed' : ''}.`,
  missing: (index: number, id: number) => `S${id} has no entry ${index}.`,
  snapshot: (last: number) => `snapshot ${formatUpTo(last)}`,
  packed: (last: number) => `${upTo(last)}, in a snapshot.`,
  packedEntry: (index: number, id: number, last: number) =>
    `Entry ${index} at S${id}, in a snapshot of ${upTo(last).toLowerCase()}.`,
  folded: '…',
  earlierEntries: (last: number, id: number) => `${upTo(last)} at S${id}, not shown here.`,
  noEarlier: (id: number) => `S${id} has no earlier entries.`,
  arriving: ({ last, parts, of }: IncomingSnapshot) =>
    `A snapshot of ${upTo(last).toLowerCase()} is arriving, ${parts} of ${of} parts are here.`,
  legend: {
    committed: 'committed',
    majority: 'on a majority',
    removed: 'will be removed',
    open: 'on fewer servers',
    members: 'members',
    noop: '– no-op',
    copy: '* not executed again',
    register: 'reg: new session',
    missing: 'missing',
    snapshot: 'snapshot',
    arriving: 'snapshot arriving',
    known: 'known',
    applied: 'applied',
    match: (leader: number) => `matchIndex at S${leader}`,
    next: (leader: number) => `nextIndex at S${leader}`,
  },
} as const;
