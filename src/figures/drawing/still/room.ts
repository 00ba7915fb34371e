/** The room that stills are laid out in, and the kind of layout that its size calls for. */
import type { ServerId, Term } from '#raft/core/ids.ts';
import type { LogColumn } from './log-columns.ts';

/** A still of this width has its legend on one line, and usually its notes beside the rows. */
export const WIDE_WIDTH = 500;
const MAX_PHONE_HEIGHT = 350;

export interface StillRoom {
  readonly width: number;
  /** Without a height, the rows are as high as their notes need, and there is no legend. */
  readonly height?: number;
  /** The terms that reserve a color. */
  readonly colorTerms: readonly Term[];
  /** Set if later stills are unknown. The layout then has a few columns at least and, if it is wide, room for arcs and notes. */
  readonly isOpenEnded?: boolean;
  /** Adds an empty column for the next entry. A question also keeps room for a field that its answer may add. */
  readonly awaits?: 'entry' | 'answer' | undefined;
  /** The scale of a story, or of the question that this answers. It is kept unless the logs would no longer fit. */
  readonly keptScale?: StillScale;
  /** Keeps room for arcs, if that costs no text. */
  readonly keepsLane?: boolean;
  /** Keeps room for arcs and for this many lines of remarks, so that the rows stay in place when messages appear. */
  readonly reservedLineCount?: number;
  /** From top to bottom. The default is the order of the stills' rows. */
  readonly order?: readonly ServerId[];
}

export interface StillScale {
  readonly cellHeight: number;
  /** The distance from one column to the next, unless a column's texts need more. */
  readonly columnPitch: number;
  /** Those of the last still that was laid out. */
  readonly lastColumns: readonly LogColumn[];
}

/** A panel is a still without a given height. A phone's still is both narrow and low. */
export type LayoutKind = 'wide' | 'narrow' | 'phone' | 'widePanel' | 'narrowPanel';

/** What `layOutStills` passes down. A panel's height is infinite. */
export type LayoutRoom = StillRoom & { readonly kind: LayoutKind; readonly height: number };

export function layoutKindOf({ width, height }: Pick<StillRoom, 'width' | 'height'>): LayoutKind {
  if (width >= WIDE_WIDTH) return height === undefined ? 'widePanel' : 'wide';
  return height === undefined ? 'narrowPanel' : height <= MAX_PHONE_HEIGHT ? 'phone' : 'narrow';
}

export const isPanel = (kind: LayoutKind): boolean => kind === 'widePanel' || kind === 'narrowPanel';

export const isNarrow = (kind: LayoutKind): boolean => kind !== 'wide' && kind !== 'widePanel';
