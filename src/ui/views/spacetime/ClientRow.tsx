import { memo } from 'react';
import { clientStatusLine, selectClientAccessibleName } from '../../components/clients/client-status.ts';
import { clientLineY, type DiagramLayout } from '../../geometry/spacetime/rows.ts';
import { firstThatFits } from '../../geometry/text-width.ts';
import type { Micros } from '../../../sim/state/types.ts';
import { ClientShape } from '../../kit/glyphs/index.ts';
import { type State, useStore } from '../../store/index.ts';
import { NO_SERVER } from '../../geometry/server-ids.ts';
import type { DiagramLayerProps } from './diagram.ts';
import styles from './SpaceTime.module.css';

/**
 * Selects the time of the first write on this branch. It is null if there is no write, or if the client history is
 * checked for linearizability, in which case each operation is drawn as a bar instead of in this row.
 */
export const selectFirstWriteTime = ({ run, linearizabilityVerdict }: State): Micros | null =>
  linearizabilityVerdict.clientCount > 0 ? null : (run?.commands.find(({ name }) => name === 'write')?.at ?? null);

const FONT_SIZE = 13.5;
/** The minimum space between one label and the next event, in pixels. */
const GAP = 14;

interface ClientRowProps extends DiagramLayerProps {
  readonly hidesLabels: boolean;
}

/**
 * Draws the client's row of the space-time diagram: a dot for each event, labeled with what the client knows afterward.
 * A dot is hollow until a response confirms the write. The row is dimmed while the diagram shows only what
 * `viewpointServer` knows.
 */
export const ClientRow = memo(function ClientRow(props: ClientRowProps) {
  const { diagram, serverIds, layout, originTime, scale: pixelsPerMicro, viewpointServer, hidesLabels } = props;
  const clientEvents = diagram.events.flatMap(({ event, at, newClientStatus }) =>
    newClientStatus ? [{ event, x: (at - originTime) * pixelsPerMicro, client: newClientStatus }] : [],
  );
  return (
    <g
      className={styles.client}
      transform={`translate(0 ${clientLineY(layout, serverIds.length)})`}
      data-outside-viewpoint={viewpointServer !== NO_SERVER || undefined}
    >
      {clientEvents.map(({ event, x, client }, i) => (
        <g key={event} transform={`translate(${x} 0)`}>
          <circle r="5" data-state={client.state} />
          {!hidesLabels && viewpointServer === NO_SERVER && (
            <text x="9" y="18" fontSize={FONT_SIZE} data-spoiler="">
              {firstThatFits(clientStatusLine(client), (clientEvents[i + 1]?.x ?? Infinity) - x - GAP, FONT_SIZE)}
            </text>
          )}
        </g>
      ))}
    </g>
  );
});

/** The client's label to the left of its row. */
export function ClientRowLabel({ layout }: { readonly layout: DiagramLayout }) {
  const name = useStore(selectClientAccessibleName);
  const selected = useStore((state) => state.selection.kind === 'client');
  const { gutterWidth: gutter, clientRowHeight, rowHeight } = layout;
  // The label has its own SVG, with no server rows above it.
  const y = clientLineY({ rowHeight, clientRowHeight }, 0);
  return (
    <>
      <span className="visually-hidden">{name}</span>
      <svg className={styles.clientHead} width={gutter} height={clientRowHeight} aria-hidden="true">
        <g transform={`translate(${gutter / 2} ${y})`} data-selected={selected || undefined}>
          <ClientShape id={1} width={38} height={0.56 * clientRowHeight} fontSize={14} />
        </g>
      </svg>
    </>
  );
}
