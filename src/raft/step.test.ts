import { expect, test } from 'vitest';
import { defaultOptions } from './options.ts';
import { step } from './step.ts';
import type { Server } from './core/types.ts';
import { appendEntriesResponse } from './core/messages.ts';
import { ELECTION_TIMEOUT, from, HEARTBEAT_TIMEOUT, leader } from './testing/servers.ts';

const options = defaultOptions(3);

const { ack, beat, command } = {
  ack: from(2, appendEntriesResponse(1, true, 1, 0, 0, 0)),
  beat: HEARTBEAT_TIMEOUT,
  command: { type: 'clientRequest', request: 1, command: { name: 'x' } },
} as const;

test.each([command, ack, beat, ELECTION_TIMEOUT, { type: 'transfer', to: 2 } as const])(
  'a leader that was written down without extras goes on as any other',
  (input) => {
    const now = leader(options, { log: '1', commitIndex: 1, matchIndex: { 2: 1, 3: 1 } });
    const { extras, ...role } = now.volatile.role as Extract<Server['volatile']['role'], { name: 'leader' }>;
    const before = { ...now, volatile: { ...now.volatile, role } } as Server;
    expect(extras).toBeDefined();
    for (const checkQuorum of [false, true]) {
      const given = { ...options, checkQuorum };
      expect(step(before, input, given).effects).toEqual(step(now, input, given).effects);
    }
  },
);
