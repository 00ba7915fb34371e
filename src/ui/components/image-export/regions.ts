/** Finds the regions of the page that can be exported, and arranges them in an image. */

/** The views that can be exported. Each marks its root element with `data-picture`. */
const EXPORTABLE_VIEWS = ['stage', 'spaceTime', 'timeline', 'logs'] as const;
type ExportableView = (typeof EXPORTABLE_VIEWS)[number];
/**
 * 'heads' is the column of server labels next to the timeline. Logs that share the timeline's rows have no labels of
 * their own.
 */
export type ExportRegion = ExportableView | 'heads';

/** One view, or all views that are on the screen. */
export type ExportScope = ExportableView | 'all';

export function findRegion(part: ExportRegion): HTMLElement | null {
  const element = document.querySelector<HTMLElement>(`[data-picture=${part}]`);
  return element && element.getBoundingClientRect().height > 0 ? element : null;
}

/** Returns each view that is currently on the screen, plus 'all' if there are several. */
export function availableExportScopes(): readonly ExportScope[] {
  const parts = EXPORTABLE_VIEWS.filter((part) => findRegion(part) !== null);
  return parts.length > 1 ? [...parts, 'all'] : parts;
}

/** Returns the visible regions that make up a scope. */
export function regionsOf(scope: ExportScope): readonly ExportRegion[] {
  // Logs that are not next to the timeline have `data-alone`, and draw their own server labels.
  const needsLabels = scope === 'logs' && findRegion('logs')?.dataset['alone'] === undefined;
  const regions: readonly ExportRegion[] =
    scope === 'all' ? EXPORTABLE_VIEWS : needsLabels ? ['heads', scope] : [scope];
  return regions.filter((region) => findRegion(region) !== null);
}

export interface RegionBox {
  readonly region: ExportRegion;
  readonly left: number;
  readonly top: number;
  readonly width: number;
  readonly height: number;
}
interface Placement {
  readonly x: number;
  readonly y: number;
  /** Whether the region has its row of the image to itself. */
  readonly hasOwnRow: boolean;
}

const GAP = 12;

/**
 * Stacks the regions and centers them. Logs that are next to the timeline on the screen stay next to it, with their
 * rows aligned. The side panel and the playback controls leave no gap in the image.
 */
export function arrangeRegions<Box extends RegionBox>(boxes: readonly Box[]): readonly (Box & Placement)[] {
  const logsBox = boxes.find(({ region }) => region === 'logs');
  const timelineBox = boxes.find(({ region }) => region === 'timeline' || region === 'heads');
  const sideBySideBoxes =
    timelineBox && logsBox && logsBox.left >= timelineBox.left + timelineBox.width - 1 ? [timelineBox, logsBox] : [];
  const top = Math.min(...sideBySideBoxes.map((box) => box.top));
  const imageWidth = Math.max(totalWidth(sideBySideBoxes), ...boxes.map(({ width }) => width));
  let y = 0;
  const stackedBoxes = boxes
    .filter((box) => !sideBySideBoxes.includes(box))
    .map((box) => {
      const placedBox = { ...box, x: (imageWidth - box.width) / 2, y, hasOwnRow: true };
      y += box.height + GAP;
      return placedBox;
    });
  return [
    ...stackedBoxes,
    ...sideBySideBoxes.map((box, i) => ({
      ...box,
      x: totalWidth(sideBySideBoxes.slice(0, i)),
      y: y + box.top - top,
      hasOwnRow: false,
    })),
  ];
}

const totalWidth = (boxes: readonly RegionBox[]): number => boxes.reduce((sum, { width }) => sum + width, 0);
