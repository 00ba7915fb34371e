import type { ReactNode } from 'react';
import { useShallow } from 'zustand/shallow';
import { RoleGlyph } from '../../kit/glyphs/index.ts';
import { actions, type State, useStore } from '../../store/index.ts';
import { isOutsideViewpoint } from '../../geometry/server-ids.ts';
import styles from './LogTable.module.css';

const selectHead = (id: number) => (state: State) => {
  const { servers, selection, viewpointServer } = state;
  const server = servers[id];
  return {
    role: server?.role ?? 'follower',
    status: server?.status ?? 'up',
    term: server?.currentTerm ?? 0,
    membership: server?.nonVoterStatus,
    isSelected: selection.kind === 'server' && selection.server === id,
    isRoleUnknown: isOutsideViewpoint(id, viewpointServer),
  };
};

interface ServerHeadProps {
  readonly id: number;
  readonly glyphSize: number;
  /** Shown at the right end of the row. */
  readonly children: ReactNode;
}

/** The background of a server's row, with its role and id. The grid's row header is the equivalent for the keyboard. */
export function ServerHead({ id, glyphSize, children }: ServerHeadProps) {
  const { isSelected, isRoleUnknown, ...glyph } = useStore(useShallow(selectHead(id)));
  return (
    <div className={styles.server} data-current={isSelected || undefined}>
      <span
        className={styles.name}
        role="presentation"
        data-outside-viewpoint={isRoleUnknown || undefined}
        onClick={() => actions.select({ kind: 'server', server: id })}
      >
        <RoleGlyph {...glyph} size={glyphSize} />S{id}
      </span>
      {children}
    </div>
  );
}
