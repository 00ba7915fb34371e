import { memo } from 'react';
import {
  serversAwaitedBy,
  clientStatusLine,
  selectClient,
  selectConflict,
  selectClientsAreNumbered,
  wrongResponseLine,
} from '../../../components/clients/client-status.ts';
import type { ClientPlacement } from '../../../geometry/stage/client-placement.ts';
import { segmentsPath } from '../../../geometry/paths.ts';
import { type Box, boxCenter } from '../../../geometry/plane.ts';
import { routePath } from '../../../geometry/stage/routes.ts';
import { firstThatFits } from '../../../geometry/text-width.ts';
import { type ClientOperationState, type State, useStore } from '../../../store/index.ts';
import type { Arrangement } from '../layout/arrangement.ts';
import styles from './Clients.module.css';
import { routeBetween } from '../layout/message-routes.ts';
import { stageText } from '../text.ts';

/**
 * Returns the number of clients to draw. A single client appears once it is first used. Clients beyond the configured
 * count remain while they are waiting or selected.
 */
export function selectStageClients(state: State): number {
  const { clients, selection, network } = state;
  const selectedClient = selection.kind === 'client' ? Math.min(selection.client, network.clients.length) : 0;
  const waitingClients = clients.filter(({ outcome }) => outcome === 'pending').map(({ client }) => client);
  // `clients` lists the recent operations. `cutFrom` is set if a client's links are cut.
  const isNeeded = clients.length > 0 || selectClientsAreNumbered(state) || network.clients[0]?.cutFrom !== undefined;
  // `dials.clients` is the configured number of clients.
  return Math.max(isNeeded ? network.dials.clients : 0, selectedClient, ...waitingClients);
}

interface ClientsProps {
  readonly arrangement: Arrangement;
  /** The id of the selected client, or 0 for none. */
  readonly selected: number;
  /** Whether the user is viewing as one server, which can't know the clients' state. */
  readonly isDimmed: boolean;
}

/** Draws the clients. They use a neutral color, because they have no term. */
export const Clients = memo(function Clients({ arrangement, selected, isDimmed }: ClientsProps) {
  const clients = useStore((state) => state.clients);
  const isSingleClient = !useStore(selectClientsAreNumbered);
  const conflict = useStore(selectConflict);
  return arrangement.clients.map((place) => {
    const { id, token } = place;
    const operation = isDimmed ? undefined : selectClient({ clients }, id);
    const wrongResponse = wrongResponseLine(conflict, operation);
    const isWrong = wrongResponse !== undefined;
    const { x, y } = boxCenter(token);
    const fontSize = Math.max(place.lines === 2 ? 16 : 14, (token.bottom - token.top) * 0.46);
    return (
      <g
        key={id}
        className={styles.client}
        textAnchor="middle"
        data-alone={isSingleClient || undefined}
        data-wrong={isWrong || undefined}
        data-outcome={operation?.outcome}
        data-unknown={isDimmed || undefined}
      >
        <rect className={styles.token} {...rectOf(token, 0)} />
        {selected === id && <rect className={styles.selected} {...rectOf(token, 4)} />}
        <text className={styles.name} x={x} y={y + fontSize * 0.35} fontSize={fontSize}>
          {isSingleClient ? stageText.client : stageText.targetName({ kind: 'client', client: id })}
        </text>
        {isWrong && (
          <g className={styles.alarm} transform={`translate(${token.right - 1} ${token.top + 1})`}>
            <circle r="7.5" />
            <path d="M0,-4.5v5.5m0,1.5v2" />
          </g>
        )}
        {operation && (
          <StatusLines
            place={place}
            lines={[clientStatusLine(operation), wrongResponse ?? responseSourceTexts(operation)]}
          />
        )}
      </g>
    );
  });
});

const rectOf = ({ left, top, right, bottom }: Box, margin: number) => ({
  x: left - margin,
  y: top - margin,
  width: right - left + 2 * margin,
  height: bottom - top + 2 * margin,
  rx: 5 + margin,
});

function responseSourceTexts({ outcome, target }: ClientOperationState): readonly string[] {
  if (outcome === 'done') return stageText.answeredBy(target);
  return outcome === 'pending' ? stageText.noAnswerYet : [];
}

const LINE_HEIGHT = 18;
const GAP = 10;

/** Draws as many status lines as there is room for, using the longest text that fits on each. */
function StatusLines({
  place,
  lines,
}: {
  readonly place: ClientPlacement;
  readonly lines: readonly (readonly string[])[];
}) {
  const { token, right, bottom } = place;
  // Only clients in a list have a `port`, the point where their messages start and end.
  const isBesideToken = place.port !== undefined;
  const left = isBesideToken ? token.right + GAP : place.left;
  const top = isBesideToken ? boxCenter(token).y - (place.lines * LINE_HEIGHT) / 2 : bottom - place.lines * LINE_HEIGHT;
  const fontSize = isBesideToken ? 13.5 : 14.5;
  return lines.slice(0, place.lines).map((texts, i) => (
    <text
      key={i}
      className={i === 0 ? styles.line : styles.more}
      x={isBesideToken ? left : (left + right) / 2}
      y={top + (i + 1) * LINE_HEIGHT - 5}
      fontSize={fontSize}
      textAnchor={isBesideToken ? 'start' : undefined}
      // `data-spoiler` hides text during a lesson question. A numbered client's status stays, because questions rely on
      // it.
      data-spoiler={isBesideToken ? undefined : ''}
    >
      {firstThatFits(texts, right - left, fontSize)}
    </text>
  ));
}

/** Draws a dotted line from each client to each server that it is waiting for. */
export const PendingRequestLines = memo(function PendingRequestLines({
  arrangement,
}: Pick<ClientsProps, 'arrangement'>) {
  const operations = useStore((state) => state.clients);
  const paths = arrangement.clients.flatMap(({ id, token, port }) =>
    serversAwaitedBy(operations.filter(({ client }) => client === id)).flatMap((to) => {
      // The id 0 stands for the client.
      const route = routeBetween({ from: 0, to, client: id, fate: 'arrive', duplicate: false }, arrangement);
      // For a client in the second column, first draw a segment that leads out of the list.
      const exitPath = port && port.x < token.left ? segmentsPath([{ a: { ...port, x: token.left }, b: port }]) : '';
      return route ? [exitPath + routePath(route)] : [];
    }),
  );
  return paths.length > 0 && <path className={styles.waits} d={paths.join('')} />;
});
