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

/** A lone client appears when it is first needed. Those that the dial has sent away stay while they wait or are selected. */
export function selectStageClients(state: State): number {
  const { clients, selection, network } = state;
  const chosen = selection.kind === 'client' ? Math.min(selection.client, network.clients.length) : 0;
  const waiting = clients.filter(({ outcome }) => outcome === 'pending').map(({ client }) => client);
  const isNeeded = clients.length > 0 || selectClientsAreNumbered(state) || network.clients[0]?.cutFrom !== undefined;
  return Math.max(isNeeded ? network.dials.clients : 0, chosen, ...waiting);
}

interface ClientsProps {
  readonly arrangement: Arrangement;
  /** 0 for none. */
  readonly selected: number;
  /** We look through the eyes of a server. */
  readonly unknown: boolean;
}

/** Whoever writes and reads, outside of the cluster: in ink, since they have no term. */
export const Clients = memo(function Clients({ arrangement, selected, unknown }: ClientsProps) {
  const clients = useStore((state) => state.clients);
  const isAlone = !useStore(selectClientsAreNumbered);
  const conflict = useStore(selectConflict);
  return arrangement.clients.map((place) => {
    const { id, token } = place;
    const knows = unknown ? undefined : selectClient({ clients }, id);
    const wrong = wrongResponseLine(conflict, knows);
    const isWrong = wrong !== undefined;
    const { x, y } = boxCenter(token);
    const size = Math.max(place.lines === 2 ? 16 : 14, (token.bottom - token.top) * 0.46);
    return (
      <g
        key={id}
        className={styles.client}
        textAnchor="middle"
        data-alone={isAlone || undefined}
        data-wrong={isWrong || undefined}
        data-outcome={knows?.outcome}
        data-unknown={unknown || undefined}
      >
        <rect className={styles.token} {...rectOf(token, 0)} />
        {selected === id && <rect className={styles.selected} {...rectOf(token, 4)} />}
        <text className={styles.name} x={x} y={y + size * 0.35} fontSize={size}>
          {isAlone ? stageText.client : stageText.thing({ kind: 'client', client: id })}
        </text>
        {isWrong && (
          <g className={styles.alarm} transform={`translate(${token.right - 1} ${token.top + 1})`}>
            <circle r="7.5" />
            <path d="M0,-4.5v5.5m0,1.5v2" />
          </g>
        )}
        {knows && <Lines place={place} lines={[clientStatusLine(knows), wrong ?? sourceOf(knows)]} />}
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

function sourceOf({ outcome, target }: ClientOperationState): readonly string[] {
  if (outcome === 'done') return stageText.answeredBy(target);
  return outcome === 'pending' ? stageText.noAnswerYet : [];
}

const LINE = 18;
const GAP = 10;

/** As many as have room, each as the first of its texts that fits. */
function Lines({ place, lines }: { readonly place: ClientPlacement; readonly lines: readonly (readonly string[])[] }) {
  const { token, right, bottom } = place;
  const beside = place.port !== undefined;
  const left = beside ? token.right + GAP : place.left;
  const top = beside ? boxCenter(token).y - (place.lines * LINE) / 2 : bottom - place.lines * LINE;
  const size = beside ? 13.5 : 14.5;
  return lines.slice(0, place.lines).map((texts, i) => (
    <text
      key={i}
      className={i === 0 ? styles.line : styles.more}
      x={beside ? left : (left + right) / 2}
      y={top + (i + 1) * LINE - 5}
      fontSize={size}
      textAnchor={beside ? 'start' : undefined}
      // What a numbered client has asked and been told is the premise of a lesson's question, not its answer.
      data-judges={beside ? undefined : ''}
    >
      {firstThatFits(texts, right - left, size)}
    </text>
  ));
}

/** Dotted from each client to the servers from which it waits for an answer. */
export const PendingRequestLines = memo(function PendingRequestLines({
  arrangement,
}: Pick<ClientsProps, 'arrangement'>) {
  const operations = useStore((state) => state.clients);
  const ways = arrangement.clients.flatMap(({ id, token, port }) =>
    serversAwaitedBy(operations.filter(({ client }) => client === id)).flatMap((to) => {
      const way = routeBetween({ from: 0, to, client: id, fate: 'arrive', duplicate: false }, arrangement);
      // From a second column it leads out of the list first.
      const out = port && port.x < token.left ? segmentsPath([{ a: { ...port, x: token.left }, b: port }]) : '';
      return way ? [out + routePath(way)] : [];
    }),
  );
  return ways.length > 0 && <path className={styles.waits} d={ways.join('')} />;
});
