/** What pictures are made of, and where it stands in them. */

/** Views: each marks itself with `data-picture`. */
const PARTS = ['stage', 'spaceTime', 'timeline', 'logs'] as const;
type Part = (typeof PARTS)[number];
/** The servers' ids beside the timeline: logs that share its rows have none of their own. */
export type ExportRegion = Part | 'heads';

/** A part, or all that are on the screen. */
export type ExportSubject = Part | 'all';

export function findRegion(part: ExportRegion): HTMLElement | null {
  const element = document.querySelector<HTMLElement>(`[data-picture=${part}]`);
  return element && element.getBoundingClientRect().height > 0 ? element : null;
}

/** What there is to choose from now: each part that is on the screen, and all of them where there are several. */
export function availableSubjects(): readonly ExportSubject[] {
  const parts = PARTS.filter((part) => findRegion(part) !== null);
  return parts.length > 1 ? [...parts, 'all'] : parts;
}

/** What a motif is made of, as far as it is on the screen. */
export function regionsOf(motif: ExportSubject): readonly ExportRegion[] {
  const heads = motif === 'logs' && findRegion('logs')?.dataset['alone'] === undefined;
  const pieces: readonly ExportRegion[] = motif === 'all' ? PARTS : heads ? ['heads', motif] : [motif];
  return pieces.filter((piece) => findRegion(piece) !== null);
}

export interface RegionBox {
  readonly piece: ExportRegion;
  readonly left: number;
  readonly top: number;
  readonly width: number;
  readonly height: number;
}
interface Placed {
  readonly x: number;
  readonly y: number;
  /** Nothing stands beside it. */
  readonly alone: boolean;
}

const BETWEEN = 12;

/**
 * One below the other, in the middle. Logs that share their rows with the timeline beside them keep them; the side
 * panel and the transport leave no gap.
 */
export function arrangeRegions<Some extends RegionBox>(boxes: readonly Some[]): readonly (Some & Placed)[] {
  const logs = boxes.find(({ piece }) => piece === 'logs');
  const rows = boxes.find(({ piece }) => piece === 'timeline' || piece === 'heads');
  const dock = rows && logs && logs.left >= rows.left + rows.width - 1 ? [rows, logs] : [];
  const top = Math.min(...dock.map((box) => box.top));
  const widest = Math.max(total(dock), ...boxes.map(({ width }) => width));
  let y = 0;
  const above = boxes
    .filter((box) => !dock.includes(box))
    .map((box) => {
      const placed = { ...box, x: (widest - box.width) / 2, y, alone: true };
      y += box.height + BETWEEN;
      return placed;
    });
  return [
    ...above,
    ...dock.map((box, i) => ({ ...box, x: total(dock.slice(0, i)), y: y + box.top - top, alone: false })),
  ];
}

const total = (boxes: readonly RegionBox[]): number => boxes.reduce((sum, { width }) => sum + width, 0);
