/**
 * Lays out a server's row for a time range: bars for its roles, bullets for its term changes, and signs for its faults.
 */
import { bisector, sort } from 'd3';
import type { RoleName, ServerId, Term } from '../../../raft/core/types.ts';
import type { Micros } from '../../../sim/state/types.ts';

/** A segment of a server's history, which lasts from `at` until the server's next segment. */
export interface RolePiece {
  readonly at: Micros;
  readonly role: RoleName;
  readonly term: Term;
  readonly status: 'up' | 'down' | 'paused';
}
export interface ScaledTimeRange {
  readonly from: Micros;
  readonly to: Micros;
  /** Pixels per microsecond; x is measured from `from`. */
  readonly scale: number;
}
export interface RoleBar {
  readonly x: number;
  readonly width: number;
  readonly look: RoleName | 'down' | 'paused';
  readonly term: Term;
  /** The server's role, which matters when `look` is 'paused'. */
  readonly role: RolePiece['role'];
}
interface RowShapes {
  readonly bars: readonly RoleBar[];
  readonly bullets: readonly { readonly x: number; readonly term: Term; readonly role: RolePiece['role'] }[];
  readonly signs: readonly { readonly x: number; readonly kind: 'crash' | 'restart' | 'pause' | 'resume' }[];
}

/** Lays out one row. The segments may start before the time range and end after it. */
export function layOutRow(pieces: readonly RolePiece[], { from, to, scale }: ScaledTimeRange): RowShapes {
  const bars: RoleBar[] = [];
  const bullets: { x: number; term: Term; role: RolePiece['role'] }[] = [];
  const signs: { x: number; kind: 'crash' | 'restart' | 'pause' | 'resume' }[] = [];
  pieces.forEach((piece, i) => {
    const start = Math.max(piece.at, from);
    const end = Math.min(pieces[i + 1]?.at ?? to, to);
    if (end <= from || start >= to) return;
    const x = (start - from) * scale;
    if (end > start) {
      const look = piece.status === 'up' ? piece.role : piece.status;
      bars.push({ x, width: (end - start) * scale, look, term: piece.term, role: piece.role });
    }
    if (piece.at < from) return;
    const before = pieces[i - 1];
    const sign = before && signBetween(before.status, piece.status);
    if (sign) signs.push({ x, kind: sign });
    // A server's first segment also gets a bullet, whether it starts with the run or when the server is added.
    if (piece.status !== 'down' && before?.term !== piece.term) bullets.push({ x, term: piece.term, role: piece.role });
  });
  return { bars, bullets, signs };
}

function signBetween(
  before: RolePiece['status'],
  after: RolePiece['status'],
): RowShapes['signs'][number]['kind'] | null {
  if (before === after) return null;
  if (after === 'down') return 'crash';
  if (after === 'paused') return 'pause';
  return before === 'down' ? 'restart' : 'resume';
}

/** Returns the segment that is in effect at a time, or undefined if the time is before the first segment. */
export const pieceAt = <P extends RolePiece>(pieces: readonly P[], at: Micros): P | undefined =>
  pieces[byTime.right(pieces, at) - 1];

/** Returns the first segment that starts after a time, or undefined if there is none. */
export const pieceAfter = <P extends RolePiece>(pieces: readonly P[], at: Micros): P | undefined =>
  pieces[byTime.right(pieces, at)];

const byTime = bisector((piece: RolePiece) => piece.at);

/** Concatenates the segments of consecutive time ranges, and drops segments that repeat the previous one. */
export function joinPieces(parts: readonly (readonly RolePiece[])[]): readonly RolePiece[] {
  const joined: RolePiece[] = [];
  for (const piece of parts.flat()) {
    const last = joined.at(-1);
    if (last && piece.at < last.at) continue;
    if (last && last.role === piece.role && last.term === piece.term && last.status === piece.status) continue;
    joined.push(piece);
  }
  return joined;
}

/**
 * Merges all servers' rows into one that shows the running leader with the highest term. Periods without a leader have
 * server 0 and the highest term.
 */
export function leaderPieces(
  tracks: readonly { readonly server: ServerId; readonly pieces: readonly RolePiece[] }[],
): readonly (RolePiece & { readonly server: ServerId })[] {
  const times = sort(new Set(tracks.flatMap(({ pieces }) => pieces.map(({ at }) => at))));
  const pieces: (RolePiece & { server: ServerId })[] = [];
  for (const at of times) {
    let best: { server: ServerId; term: Term; role: RolePiece['role'] } = { server: 0, term: 0, role: 'follower' };
    for (const { server, pieces: serverPieces } of tracks) {
      const piece = pieceAt(serverPieces, at);
      if (!piece || piece.status !== 'up') continue;
      if (piece.role === 'leader' && (best.role !== 'leader' || piece.term > best.term))
        best = { server, term: piece.term, role: 'leader' };
      else if (best.role !== 'leader' && piece.term > best.term)
        best = { server: 0, term: piece.term, role: 'follower' };
    }
    const last = pieces.at(-1);
    if (!last || last.server !== best.server || last.term !== best.term)
      pieces.push({ at, role: best.role, term: best.term, status: 'up', server: best.server });
  }
  return pieces;
}
