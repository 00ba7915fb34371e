/** The scenarios that `families.ts` lists under this topic. */
import type { LibraryScenario } from '../types.ts';
import threeServers from '../elections/three-servers.json?raw';
import twoServers from '../elections/two-servers.json?raw';

export const firstSteps: readonly LibraryScenario[] = [
  { name: 'three-servers', number: 29, group: 'elections', text: threeServers, claims: ['majority-stays-available'] },
  {
    name: 'two-servers',
    number: 29,
    group: 'elections',
    text: twoServers,
    claims: ['commits-with-a-majority', 'leader-stays-until-higher-term'],
  },
];
