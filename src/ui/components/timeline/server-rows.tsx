/** The rows that timeline and logs show: which servers, in which order, how high; how both scroll through them; their heads. */
import { range } from 'd3';
import { memo, useMemo } from 'react';
import { useShallow } from 'zustand/shallow';
import { RoleGlyph } from '../../kit/glyphs/index.ts';
import { type RowLayout, rowLayout, type ScreenClass, chooseVisibleRows } from '../../geometry/row-layout.ts';
import { actions, type State, useStore } from '../../store/index.ts';
import { useTimelineHeight } from '../../hooks/use-screen.ts';
import { timelineText } from './text.ts';
import styles from './Timeline.module.css';

/** Ids of leaders and candidates, as text: it is equal as long as they are. */
const selectPinned = (state: State) =>
  state.servers
    .filter((server) => server && server.status === 'up' && server.role !== 'follower')
    .map(({ id }) => id)
    .join(' ');

/** Before the run is known its rows are five empty ones: nothing jumps when it comes. */
const USUAL_SIZE = 5;

export interface ServerRows {
  readonly layout: RowLayout;
  readonly ids: readonly number[];
  /** Rows that are not seen, and how many of them are above the ones that scroll. */
  readonly hidden: number;
  readonly above: number;
  /** Rows that stay on top while the others scroll. */
  readonly pinned: number;
}

export function useServerRows(screen: ScreenClass): ServerRows {
  const size = useStore((state) => state.size);
  const pinned = useStore(selectPinned);
  const first = useStore((state) => state.firstServerRow);
  const clients = useStore((state) => state.verdict.clients);
  const room = useTimelineHeight();
  return useMemo(() => {
    const layout = rowLayout(size || USUAL_SIZE, screen, room, clients);
    const up = new Set(pinned.split(' ').filter(Boolean).map(Number));
    const servers = range(1, size + 1).map((id) => ({ id, pinned: up.has(id) }));
    const ids = chooseVisibleRows(servers, layout.visible, first);
    const hidden = size - ids.length;
    const pinnedRows = hidden > 0 ? ids.filter((id) => up.has(id)).length : 0;
    return { layout, ids, hidden, above: Math.min(first, hidden), pinned: pinnedRows };
  }, [size, screen, room, clients, pinned, first]);
}

/** Scrolls the rows of timeline and logs by some rows. */
export function scrollRows(by: number, { hidden }: ServerRows): void {
  actions.scrollServerRows(by, hidden);
}

const headOf = (id: number) => (state: State) => {
  const { servers, selection, viewAs, network } = state;
  const server = servers[id];
  const side = network.sides.findIndex((members) => members.includes(id));
  return {
    role: server?.role ?? 'follower',
    standing: server?.standing,
    status: server?.status ?? 'up',
    term: server?.currentTerm ?? 0,
    letter: side < 0 ? '' : String.fromCharCode(65 + (side % 26)),
    selected: selection.kind === 'server' && selection.server === id,
    /** Through another server's eyes its role is not known. */
    unknown: viewAs !== 0 && viewAs !== id,
  };
};

/** What the head of a server's row tells of it now; `letter` is that of its side of a partition. */
export const useRowHeader = (id: number) => useStore(useShallow(headOf(id)));

/** Head of a row: the server's role and id, and its side when a partition cannot be hatched. */
export const RowHeader = memo(function RowHeader({
  id,
  small,
  letters,
}: {
  id: number;
  small: boolean;
  letters: boolean;
}) {
  const { role, standing, status, term, letter, selected, unknown } = useRowHeader(id);
  return (
    <span
      className={styles.head}
      data-selected={selected || undefined}
      data-small={small || undefined}
      data-unknown={unknown || undefined}
    >
      <span className="visually-hidden">
        {timelineText.server(id, standing === 'learner' ? standing : role, status, term, letter)}
      </span>
      <span className={styles.letter} data-shown={letters && letter !== ''} aria-hidden="true">
        {letter}
      </span>
      <RoleGlyph role={role} standing={standing} status={status} term={term} size={small ? 22 : 30} />
      <span className={styles.id} aria-hidden="true">
        S{id}
      </span>
    </span>
  );
});
