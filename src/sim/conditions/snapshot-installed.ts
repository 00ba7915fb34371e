import { defineCondition } from './define.ts';
import { isAt, serverOrAny, SERVER } from './parts.ts';

export const snapshotInstalled = defineCondition({
  id: 'snapshotInstalled',
  params: [SERVER],
  words: {
    label: 'a snapshot is installed',
    sentence: ({ server }) => `${serverOrAny(server, 'a server')} installs a snapshot`,
  },
  /** SN-8: its last part has arrived, and the log begins anew behind it. Servers take snapshots of their own as well. */
  holds: (_, event, { server }) => {
    const { envelope, before, after } = event;
    if (envelope?.body.type !== 'InstallSnapshotRequest' || !isAt(event, server)) return false;
    return before?.persistent.log.base !== after?.persistent.log.base;
  },
});
