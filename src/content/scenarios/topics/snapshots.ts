/** The scenarios that `families.ts` lists under this topic. */
import type { LibraryScenario } from '../types.ts';
import installSnapshot from '../snapshots/install-snapshot.json?raw';
import lateSnapshot from '../snapshots/late-snapshot.json?raw';
import snapshotKeepsSuffix from '../snapshots/snapshot-keeps-suffix.json?raw';
import snapshotReplacesLog from '../snapshots/snapshot-replaces-log.json?raw';
import takingASnapshot from '../snapshots/taking-a-snapshot.json?raw';

export const snapshots: readonly LibraryScenario[] = [
  { name: 'own-snapshots', number: 25, group: 'snapshots', text: takingASnapshot },
  { name: 'install-snapshot', number: 25, group: 'snapshots', text: installSnapshot },
  { name: 'snapshot-replaces-log', number: 25, group: 'snapshots', text: snapshotReplacesLog },
  { name: 'snapshot-keeps-suffix', number: 25, group: 'snapshots', text: snapshotKeepsSuffix },
  { name: 'late-snapshot', number: 25, group: 'snapshots', text: lateSnapshot },
];
