import { expect, test } from 'vitest';
import { defaultOptions } from './options.ts';
import { step } from './step.ts';
import type { Server } from './core/types.ts';
import { appendEntriesSuccess } from './core/messages.ts';
import { ELECTION_TIMEOUT, messageFrom, HEARTBEAT_TIMEOUT, leader } from './testing/servers.ts';

const options = defaultOptions(3);

const ack = messageFrom(2, appendEntriesSuccess({ term: 1, prevLogIndex: 0, matchIndex: 1 }));
const command = { type: 'clientRequest', request: 1, command: { name: 'x' } } as const;

test.each([command, ack, HEARTBEAT_TIMEOUT, ELECTION_TIMEOUT, { type: 'transfer', to: 2 } as const])(
  'a leader state without `extras`, from an older version, behaves like a current one',
  (input) => {
    const currentLeader = leader(options, { log: '1', commitIndex: 1, matchIndex: { 2: 1, 3: 1 } });
    const { extras, ...role } = currentLeader.volatile.role as Extract<Server['volatile']['role'], { name: 'leader' }>;
    const legacyLeader = { ...currentLeader, volatile: { ...currentLeader.volatile, role } } as Server;
    expect(extras).toBeDefined();
    for (const checkQuorum of [false, true]) {
      const testOptions = { ...options, checkQuorum };
      expect(step(legacyLeader, input, testOptions).effects).toEqual(step(currentLeader, input, testOptions).effects);
    }
  },
);
