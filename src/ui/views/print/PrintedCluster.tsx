import { range } from 'd3';
import { isDirectionCut } from '../../components/commands/available-commands.ts';
import { layOutRing } from '../../geometry/stage/ring.ts';
import type { ServerState, State } from '../../store/index.ts';
import styles from './print.module.css';
import { handoutText } from './text.ts';

/** The size in CSS pixels. The drawing is printed without scaling, so that its text stays legible. */
const [WIDTH, HEIGHT] = [680, 330];
const LINE_HEIGHT = 18;
/** Larger clusters are not printed, because their labels don't fit. */
const MAX_SERVERS = 9;

export type PrintedClusterState = Pick<State, 'servers' | 'serverCount' | 'network'>;

/** Draws each server's role and term, and the links that work in both directions. */
export function PrintedCluster({ servers, serverCount, network }: PrintedClusterState) {
  if (serverCount > MAX_SERVERS) return null;
  const { positions, serverRadius, center } = layOutRing(serverCount, {
    left: 0,
    top: 0,
    right: WIDTH,
    bottom: HEIGHT,
  });
  const links = range(1, serverCount + 1).flatMap((from) =>
    range(from + 1, serverCount + 1).map((to) => [from, to] as const),
  );
  return (
    <svg className={styles.cluster} width={WIDTH} height={HEIGHT} viewBox={`0 0 ${WIDTH} ${HEIGHT}`}>
      {links
        .filter(([from, to]) => !isDirectionCut(network.cuts, from, to) && !isDirectionCut(network.cuts, to, from))
        .map(([from, to]) => {
          const [a, b] = [positions[from]!, positions[to]!];
          return <path key={`${from} ${to}`} d={`M${a.x},${a.y}L${b.x},${b.y}`} />;
        })}
      {servers.slice(1).map((server) => {
        const { x, y } = positions[server.id]!;
        const side = x < center.x - 1 ? -1 : 1;
        return (
          <g key={server.id} transform={`translate(${x} ${y})`} data-role={roleOf(server)}>
            <circle r={serverRadius} />
            <text className={styles.id} y="7">
              S{server.id}
            </text>
            <text x={side * (serverRadius + 9)} y={-3} textAnchor={side < 0 ? 'end' : 'start'}>
              <tspan>{handoutText.role[roleOf(server)]}</tspan>
              <tspan x={side * (serverRadius + 9)} dy={LINE_HEIGHT}>
                {handoutText.term(server.currentTerm)}
              </tspan>
            </text>
          </g>
        );
      })}
    </svg>
  );
}

const roleOf = ({ status, role }: ServerState) => (status === 'up' ? role : status);
