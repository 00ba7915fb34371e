import { memo } from 'react';
import { termBulletHalfWidth, TermBulletShape } from '../../kit/glyphs/index.ts';
import type { Box } from '../../geometry/plane.ts';
import { chooseUnobstructedFlags, FLAG_GAP } from '../../geometry/spacetime/labels.ts';
import { isCommitEvent } from '../../geometry/spacetime/event-marks.ts';
import { type DiagramLayout, diagramRowY } from '../../geometry/spacetime/rows.ts';
import { pieceAfter, pieceAt, layOutRow } from '../../geometry/timeline/role-bars.ts';
import { preVoteSigns } from '../../geometry/timeline/strokes.ts';
import type { Micros } from '../../../sim/state/types.ts';
import type { EventRow } from '../../../history/describe/types.ts';
import { PreVoteMarks, Lifeline, CompactionMarks, RowMarks } from '../../components/timeline/shapes.tsx';
import { isSnapshot } from '../../components/timeline/tiles.ts';
import type { DiagramLayerProps } from './diagram.ts';
import lines from '../../components/timeline/shapes.module.css';
import styles from './SpaceTime.module.css';
import { useEventRows } from './use-causal-chain.ts';
import { spaceTimeText } from './text.ts';

/** Steps back where we look through the eyes of another server. */
const unknown = (id: number, viewAs: number) => ({ 'data-unknown': (viewAs > 0 && viewAs !== id) || undefined });

export type LifelineLayout = Pick<DiagramLayout, 'row' | 'leader' | 'candidate' | 'follower'>;
interface LifelinesProps extends Omit<DiagramLayerProps, 'layout'> {
  readonly layout: LifelineLayout;
  /** What is known last goes on until then. */
  readonly until: Micros;
}

/** The lives of the servers. */
export const Lifelines = memo(function Lifelines(props: LifelinesProps) {
  const { diagram, ids, layout, base, scale, until, viewAs } = props;
  const { from, lives } = diagram;
  const heights = { ...layout, paused: layout.candidate / 2 };
  return (
    <g className={styles.lives} transform={`translate(${(from - base) * scale} 0)`}>
      {ids.map((id, i) => (
        <g key={id} {...unknown(id, viewAs)}>
          {layOutRow(lives.get(id) ?? [], { from, to: until, scale }).bars.map((bar, j) => (
            <Lifeline key={j} bar={bar} y={diagramRowY(i, layout.row)} heights={heights} />
          ))}
        </g>
      ))}
    </g>
  );
});

/** What stands on the lives: new terms and faults, who asks first, and snapshots. */
export const LifelineMarks = memo(function LifelineMarks({
  diagram,
  ids,
  layout,
  base,
  scale,
  viewAs,
}: DiagramLayerProps) {
  const { from, to, lives, marks, strokes } = diagram;
  const { bullet, row } = layout;
  const x = (at: Micros) => (at - base) * scale;
  const packed = marks.filter(isSnapshot);
  return ids.map((id, i) => (
    <g key={id} {...unknown(id, viewAs)}>
      <PreVoteMarks
        asks={preVoteSigns(strokes, x, (server) => (server === id ? diagramRowY(i, row) : undefined))}
        radius={bullet}
      />
      <CompactionMarks
        packs={packed
          .filter(({ server }) => server === id)
          .map(({ at }) => ({ x: x(at), y: diagramRowY(i, row), term: pieceAt(lives.get(id) ?? [], at)?.term ?? 0 }))}
        unit={bullet * 0.8}
      />
      <RowMarks
        row={layOutRow(lives.get(id) ?? [], { from, to, scale })}
        x={(from - base) * scale}
        y={diagramRowY(i, row)}
        radius={bullet}
        candidate={bullet * 1.1}
        unit={bullet * 0.75}
      />
    </g>
  ));
});

/** More flags than this would be a fence. */
const MOST_FLAGS = 24;
const FLAG_SIZE = 13;

interface CommitsProps extends DiagramLayerProps {
  /** Glyphs and words that tell more. */
  readonly taken: readonly Box[];
}

/** A flag where a server learnt that entries are committed, with the index while there is room. */
export const LifelineCommitFlags = memo(function LifelineCommitFlags({
  diagram,
  ids,
  layout,
  base,
  scale,
  viewAs,
  taken,
}: CommitsProps) {
  const commits = diagram.dots.filter((dot) => isCommitEvent(dot) && ids.includes(dot.server));
  const named = commits.length <= MOST_FLAGS ? commits : [];
  const rows = useEventRows(named.map(({ event }) => event));
  // Clear of the bar of a leader, across the line of a follower.
  const top = layout.leader / 2 - 4;
  const baseline = top + 16;
  const placed = commits.map(({ event, server, at }) => {
    const row = rows.get(event);
    const index = row ? committedTo(row) : 0;
    const y = diagramRowY(ids.indexOf(server), layout.row) + baseline;
    return { event, server, x: (at - base) * scale, y, text: index > 0 ? spaceTimeText.commit(index) : '' };
  });
  const clear = chooseUnobstructedFlags(placed, FLAG_SIZE, taken);
  return placed.map(({ event, server, x, text }, i) => {
    return (
      <g
        key={event}
        className={styles.commit}
        transform={`translate(${x} ${diagramRowY(ids.indexOf(server), layout.row)})`}
        {...unknown(server, viewAs)}
      >
        <path d={`M0,${top}v${layout.row * 0.14}`} />
        {clear[i] && layout.row >= 40 && (viewAs === 0 || viewAs === server) && (
          <text x={FLAG_GAP} y={baseline}>
            {text}
          </text>
        )}
      </g>
    );
  });
});

function committedTo({ happenings }: EventRow): number {
  for (const happening of happenings)
    if (happening.what === 'commits' || happening.what === 'learnsCommit') return happening.last;
  return 0;
}

/** The bullets at the left edge stand this far inside, long numbers further. */
const INSIDE = 21;

/** The term of each row where it comes into view at the time `left`, unless another bullet stands there. */
export const EdgeTerms = memo(function EdgeTerms(props: Omit<DiagramLayerProps, 'base'> & { readonly left: Micros }) {
  const { diagram, ids, layout, left, scale, viewAs } = props;
  const { bullet, header, height, row } = layout;
  const edge = left + INSIDE / scale;
  return (
    <svg className={lines.still} width={INSIDE * 4} height={height}>
      {ids.map((id, i) => {
        const life = diagram.lives.get(id) ?? [];
        const piece = pieceAt(life, edge);
        const next = pieceAfter(life, edge);
        const crowded = next && (next.at - edge) * scale < 2.2 * bullet;
        const isOwn = piece && (edge - piece.at) * scale < 2.2 * bullet;
        if (!piece || piece.status === 'down' || crowded || isOwn) return null;
        return (
          <g key={id} {...unknown(id, viewAs)}>
            <TermBulletShape
              term={piece.term}
              radius={bullet}
              x={Math.max(INSIDE, termBulletHalfWidth(piece.term, bullet))}
              y={header + diagramRowY(i, row)}
            />
          </g>
        );
      })}
    </svg>
  );
});
