/** Lists the symbols on a server's row in a timeline picture: timeouts, new terms and faults. */
import type { Term } from '../../../../raft/core/types.ts';
import type { Instant, ServerHistory } from '../../../../workers/simulation/scene/timeline-types.ts';
import { faultMarkBetween } from '../../timeline/role-bars.ts';

export interface RowSymbol extends Instant {
  /** An `ellipsis` stands for timeouts that are left out. */
  readonly kind: 'election' | 'preVote' | 'ellipsis' | 'term' | 'crash' | 'restart' | 'pause' | 'resume';
  readonly term: Term;
}

/** Of more timeouts than this, only the first three and the last one are drawn. */
const MAX_TIMEOUTS = 4;

/** Returns the symbols in the order of their events. */
export function rowSymbols({ segments, outcomes }: ServerHistory): readonly RowSymbol[] {
  const timeouts = outcomes.flatMap(({ at, event, outcome }): RowSymbol[] => {
    if (outcome.what === 'startsElection') return [{ at, event, kind: 'election', term: outcome.term }];
    // A pre-vote proposes the next term, but the server stays in its own.
    return outcome.what === 'startsPreVote' ? [{ at, event, kind: 'preVote', term: outcome.term - 1 }] : [];
  });
  const changes = segments.slice(1).flatMap(({ at, event, term, status }, i): RowSymbol[] => {
    const before = segments[i]!;
    const kind = faultMarkBetween(before.status, status) ?? (term === before.term ? null : 'term');
    return kind === null || timeouts.some((timeout) => timeout.event === event) ? [] : [{ at, event, kind, term }];
  });
  return collapseRepeats([...timeouts, ...changes].sort((a, b) => a.event - b.event));
}

/** Collapses each unbroken series of timeouts, or of new terms. */
function collapseRepeats(symbols: readonly RowSymbol[]): readonly RowSymbol[] {
  const allSeries: RowSymbol[][] = [];
  for (const symbol of symbols) {
    const series = allSeries.at(-1);
    if (series?.[0]!.kind === symbol.kind) series.push(symbol);
    else allSeries.push([symbol]);
  }
  return allSeries.flatMap((series) => {
    if (series.length <= MAX_TIMEOUTS) return series;
    const middle = series[Math.floor((series.length + 1) / 2)]!;
    return [...series.slice(0, MAX_TIMEOUTS - 1), { ...middle, kind: 'ellipsis' }, series.at(-1)!];
  });
}

const PRIORITIES: Readonly<Record<RowSymbol['kind'], number>> = {
  crash: 4,
  election: 3,
  preVote: 2,
  term: 2,
  ellipsis: 2,
  pause: 1,
  resume: 1,
  restart: 1,
};

/** Where symbols would overlap, keeps the more important one, and otherwise the later one. */
export function dropCrowdedSymbols<Placed extends RowSymbol & { readonly x: number; readonly radius: number }>(
  symbols: readonly Placed[],
): readonly Placed[] {
  const kept: Placed[] = [];
  for (const symbol of symbols.toSorted((a, b) => PRIORITIES[b.kind] - PRIORITIES[a.kind] || b.event - a.event))
    if (kept.every(({ x, radius }) => Math.abs(x - symbol.x) >= 0.85 * (radius + symbol.radius))) kept.push(symbol);
  return kept;
}
