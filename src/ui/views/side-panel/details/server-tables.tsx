import type { ServerState } from '../../../store/index.ts';
import { PanelNote, PanelTable } from '../shared/parts.tsx';
import { sidePanelText } from '../shared/text.ts';
import styles from './DetailsTab.module.css';

const labels = {
  follower: 'Server',
  itself: 'self',
  storeEmpty: 'No keys yet.',
  key: 'Key',
  value: 'Value',
} as const;

/** A server's current state, and its state before the last event. */
export interface ServerWithPrevious {
  readonly server: ServerState;
  readonly previousServer: ServerState;
}

/** The leader's nextIndex and matchIndex for every server. Its own matchIndex is the last entry on its disk. */
export function LeaderStateTable({ server, previousServer }: ServerWithPrevious) {
  const serverIds = server.nextIndex.map((_, id) => id).slice(1);
  return (
    <PanelTable className={styles.table} columnHeaders={[labels.follower, 'nextIndex', 'matchIndex']}>
      {serverIds.map((id) => {
        const changed =
          previousServer.nextIndex.length > 0 &&
          (previousServer.nextIndex[id] !== server.nextIndex[id] ||
            previousServer.matchIndex[id] !== server.matchIndex[id]);
        return (
          <tr key={id} data-changed={changed || undefined}>
            <th scope="row">{sidePanelText.server(id)}</th>
            <td>{id === server.id ? labels.itself : server.nextIndex[id]}</td>
            <td>
              {server.matchIndex[id]}
              {changed && ` ${sidePanelText.changed}`}
            </td>
          </tr>
        );
      })}
    </PanelTable>
  );
}

/** The keys and values in a server's state machine. */
export function StateMachineTable({ server, previousServer }: ServerWithPrevious) {
  if (server.store.length === 0) return <PanelNote>{labels.storeEmpty}</PanelNote>;
  const previousValues = new Map(previousServer.store);
  return (
    <PanelTable className={styles.table} columnHeaders={[labels.key, labels.value]}>
      {server.store.map(([key, value]) => {
        const changed = previousValues.get(key) !== value;
        return (
          <tr key={key} data-changed={changed || undefined}>
            <td>{key}</td>
            <td>
              {value}
              {changed && ` ${sidePanelText.changed}`}
            </td>
          </tr>
        );
      })}
    </PanelTable>
  );
}
