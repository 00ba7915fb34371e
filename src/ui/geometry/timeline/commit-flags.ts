/** A flag marks where a server advanced its commitIndex. It is labeled with the new index if there is room. */
import type { ServerId } from '../../../raft/core/types.ts';

interface Flagged {
  readonly server: ServerId;
  readonly x: number;
}

/**
 * Returns the indexes of the flags that get a label of `labelWidth` pixels. Flags are processed from left to right, so
 * a label never disappears when later flags are added.
 */
export function chooseLabeledFlags(flags: readonly Flagged[], labelWidth: number): ReadonlySet<number> {
  const free = new Map<ServerId, number>();
  const labeled = new Set<number>();
  flags.forEach(({ server, x }, i) => {
    if (x < (free.get(server) ?? -Infinity)) return;
    free.set(server, x + labelWidth);
    labeled.add(i);
  });
  return labeled;
}
