import { defineCondition } from './define.ts';
import { isAt, named, reports, SERVER } from './parts.ts';

export const leaseRenewed = defineCondition({
  id: 'leaseRenewed',
  params: [SERVER],
  words: {
    label: 'a leader gets or renews its lease',
    sentence: ({ server }) => `${named(server, 'a leader')} gets or renews its lease`,
  },
  holds: (_, event, { server }) => isAt(event, server) && reports(event, 'LL-1', 'acted'),
});
