import { expect, test } from 'vitest';
import { defaultOptions } from './options.ts';
import { step } from './step.ts';
import type { Server } from './core/types.ts';
import { appendEntriesResponse } from './core/messages.ts';
import { ELECTION_TIMEOUT, from, HEARTBEAT_TIMEOUT, leader } from './testing/servers.ts';

const options = defaultOptions(3);

const {
  ack,
  beat: heartbeat,
  command,
} = {
  ack: from(2, appendEntriesResponse(1, true, 1, 0, 0, 0)),
  beat: HEARTBEAT_TIMEOUT,
  command: { type: 'clientRequest', request: 1, command: { name: 'x' } },
} as const;

test.each([command, ack, heartbeat, ELECTION_TIMEOUT, { type: 'transfer', to: 2 } as const])(
  'a leader state without `extras`, from an older version, behaves like a current one',
  (input) => {
    const current = leader(options, { log: '1', commitIndex: 1, matchIndex: { 2: 1, 3: 1 } });
    const { extras, ...role } = current.volatile.role as Extract<Server['volatile']['role'], { name: 'leader' }>;
    const legacy = { ...current, volatile: { ...current.volatile, role } } as Server;
    expect(extras).toBeDefined();
    for (const checkQuorum of [false, true]) {
      const testOptions = { ...options, checkQuorum };
      expect(step(legacy, input, testOptions).effects).toEqual(step(current, input, testOptions).effects);
    }
  },
);
