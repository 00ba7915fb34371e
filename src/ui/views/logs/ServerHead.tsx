import { memo } from 'react';
import { useShallow } from 'zustand/shallow';
import { RoleGlyph } from '../../kit/glyphs/index.ts';
import { type State, useStore } from '../../store/index.ts';

const selectGlyph = (id: number) => (state: State) => {
  const server = state.servers[id];
  return [server?.role ?? 'follower', server?.status ?? 'up', server?.currentTerm ?? 0] as const;
};

interface ServerHeadProps {
  readonly id: number;
  readonly glyphSize: number;
  readonly className: string | undefined;
}

/** A row label for a log table that has no timeline: the server's role and id. */
export const ServerHead = memo(function ServerHead({ id, glyphSize, className }: ServerHeadProps) {
  const [role, status, term] = useStore(useShallow(selectGlyph(id)));
  return (
    <span className={className}>
      <RoleGlyph role={role} status={status} term={term} size={glyphSize} />S{id}
    </span>
  );
});
