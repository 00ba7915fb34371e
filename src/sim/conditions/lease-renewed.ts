import { isLeaseRenewal } from '../../raft/replication/heartbeat-rounds.ts';
import { defineCondition } from './define.ts';
import { isAt, serverOrAny, SERVER } from './parts.ts';

export const leaseRenewed = defineCondition({
  id: 'leaseRenewed',
  params: [SERVER],
  words: {
    label: 'a leader gets or renews its lease',
    sentence: ({ server }) => `${serverOrAny(server, 'a leader')} gets or renews its lease`,
  },
  holds: (_, event, { server }) => isAt(event, server) && event.fired.some(isLeaseRenewal),
});
