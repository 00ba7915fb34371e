import { Button } from '../../../kit/controls/index.ts';
import { useStore } from '../../../store/index.ts';
import { useCommand } from '../shared/CommandButtons.tsx';
import { RejectionMessage } from '../shared/parts.tsx';

const labels = {
  take: (server: number, index: number) => `Take a snapshot on S${server} up to entry ${index}`,
} as const;

/** A button that takes a snapshot up to the selected entry, which may be earlier than the server's lastApplied. */
export function CompactToEntry({ server, index }: { readonly server: number; readonly index: number }) {
  const { runCommand, rejection } = useCommand();
  const state = useStore(({ servers }) => servers[server]);
  const canCompact = state?.status === 'up' && state.snapshotIndex < index && index <= state.lastApplied;
  return (
    <>
      {canCompact && (
        <Button onClick={() => void runCommand('compact', { server, upTo: index })}>
          {labels.take(server, index)}
        </Button>
      )}
      <RejectionMessage text={rejection} />
    </>
  );
}
