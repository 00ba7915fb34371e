/** What clients can rely on: sessions, ReadIndex, leases. */
import { clients, type RuleEntry } from './define.ts';

export const CLIENT_RULES = {
  'CL-1': clients('§8, diss. §6.2', 'A server that cannot serve a client names the leader, if it knows one.'),
  'CL-2': clients('diss. §6.3', 'A client opens its session with an entry. The index of that entry is its id.'),
  'CL-3': clients(
    '§8, diss. §6.3',
    'Each command of a session is executed at most once. A repeat gets the stored answer.',
  ),
  'CL-4': clients(
    'diss. §6.3',
    'A request whose session has expired is refused. An earlier copy may have been executed.',
  ),
  'CL-5': clients('diss. §6.3', 'Sessions expire by the log alone: the least recently used makes room for a new one.'),
  'CL-6': clients(
    'diss. §5.1',
    'A snapshot holds the sessions too.',
    'Sessions are part of the state machine, and a snapshot is all of that.',
  ),
  'CL-7': clients('diss. §6.3', 'Answers that a client no longer waits for are dropped, and their commands refused.'),
  'RI-1': clients('§8, diss. §6.4', 'A read waits until the leader has committed an entry of its own term.'),
  'RI-2': clients('diss. §6.4', 'Then the leader notes its commitIndex as the readIndex.'),
  'RI-3': clients('§8, diss. §6.4', 'A majority must answer heartbeats that were sent after the readIndex was noted.'),
  'RI-4': clients('diss. §6.4', 'A read is answered once the log is applied up to its readIndex.'),
  'RI-5': clients('diss. §6.4', 'A follower asks the leader for a readIndex, and answers the read itself.'),
  'RI-6': clients('diss. §6.4.1', 'A client names the highest index it has seen. A server that is behind it waits.'),
  'LL-1': clients('diss. §6.4.1', 'Heartbeats that a majority answers give a lease, counted from when they were sent.'),
  'LL-2': clients('diss. §6.4.1', 'A lease needs voters that stay loyal, after a restart too, and little clock drift.'),
  'LL-3': clients('diss. §6.4.1', 'A leader with a lease and a commit in its own term answers reads at once.'),
  'LT-5': clients('diss. §6.4.1', 'A leader gives up its lease before it tells a successor to take over.'),
} as const satisfies Record<string, RuleEntry>;
