/** Words that several tabs of the side panel use; each has its own beside what shows them. */
import { formatList } from '../../../../narration/index.ts';

const server = (id: number) => `S${id}`;

export const sidePanelText = {
  server,
  client: (id: number) => `C${id}`,
  servers: (ids: readonly number[]) => (ids.length === 0 ? sidePanelText.nobody : formatList(ids.map(server), 'and')),
  serverOrNobody: (id: number) => (id === 0 ? sidePanelText.nobody : server(id)),
  nobody: 'nobody',
  changed: 'changed',
  role: { follower: 'Follower', preCandidate: 'Pre-candidate', candidate: 'Candidate', leader: 'Leader' },
  actions: 'Actions',
  goThere: 'Go there',
} as const;
