/** Text shared by several tabs of the side panel. */
import { formatList } from '../../../../narration/index.ts';
import { SERVER_LABELS } from '../../../components/text/server-labels.ts';

const server = (id: number) => `S${id}`;

export const sidePanelText = {
  server,
  client: (id: number) => `C${id}`,
  servers: (ids: readonly number[]) => (ids.length === 0 ? sidePanelText.none : formatList(ids.map(server), 'and')),
  serverOrNone: (id: number) => (id === 0 ? sidePanelText.none : server(id)),
  none: 'none',
  changed: 'changed',
  role: SERVER_LABELS,
  goToPoint: 'Go to this point',
} as const;
