/** Text shared by several tabs of the side panel. */
import { formatList } from '../../../../narration/index.ts';

const server = (id: number) => `S${id}`;

export const sidePanelText = {
  server,
  client: (id: number) => `C${id}`,
  servers: (ids: readonly number[]) => (ids.length === 0 ? sidePanelText.none : formatList(ids.map(server), 'and')),
  serverOrNone: (id: number) => (id === 0 ? sidePanelText.none : server(id)),
  none: 'none',
  changed: 'changed',
  role: { follower: 'Follower', preCandidate: 'Pre-candidate', candidate: 'Candidate', leader: 'Leader' },
  goToPoint: 'Go to this point',
} as const;
