/** Finds the regions of the page that can be exported, and arranges them in an image. */

/**
 * The views that can be exported. Each marks its root element with `data-picture`. 'picture' is the illustration of a
 * lesson's or scenario's step, and 'spaceTime' is the space-time diagram.
 */
const EXPORTABLE_VIEWS = ['picture', 'cluster', 'logs', 'spaceTime', 'timeline'] as const;
export type ExportRegion = (typeof EXPORTABLE_VIEWS)[number];

/** One view, or all views that are on the screen. */
export type ExportScope = ExportRegion | 'all';

export function findRegion(region: ExportRegion): HTMLElement | null {
  const element = document.querySelector<HTMLElement>(`[data-picture=${region}]`);
  return element && element.getBoundingClientRect().height > 0 ? element : null;
}

/** Returns each view that is currently on the screen, plus 'all' if there are several. */
export function availableExportScopes(): readonly ExportScope[] {
  const regions = EXPORTABLE_VIEWS.filter((region) => findRegion(region) !== null);
  return regions.length > 1 ? [...regions, 'all'] : regions;
}

/** Returns the visible regions that make up a scope. */
export function regionsOf(scope: ExportScope): readonly ExportRegion[] {
  const regions: readonly ExportRegion[] = scope === 'all' ? EXPORTABLE_VIEWS : [scope];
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
  /** For the first region in a row of the image, the extent of that row, which gets the region's background. */
  readonly background: { readonly y: number; readonly height: number } | null;
}

const GAP = 12;

/**
 * Stacks the regions and centers them. Logs that are next to the cluster view on the screen stay next to it. The
 * headline, the side panel and the playback controls leave no gap in the image.
 */
export function arrangeRegions<Box extends RegionBox>(boxes: readonly Box[]): readonly (Box & Placement)[] {
  const cluster = boxes.find(({ region }) => region === 'cluster');
  const logs = boxes.find(({ region }) => region === 'logs');
  const sideBySide = cluster && logs && logs.left >= cluster.left + cluster.width - 1 ? [cluster, logs] : [];
  const rows = [sideBySide, ...boxes.filter((box) => !sideBySide.includes(box)).map((box) => [box])].filter(
    (row) => row.length > 0,
  );
  const imageWidth = Math.max(...rows.map(totalWidth));
  let nextTop = 0;
  return rows.flatMap((row) => {
    const rowTop = nextTop;
    const rowHeight = Math.max(...row.map(({ height }) => height));
    nextTop += rowHeight + GAP;
    return row.map((box, i) => ({
      ...box,
      x: (imageWidth - totalWidth(row)) / 2 + totalWidth(row.slice(0, i)),
      y: rowTop + (rowHeight - box.height) / 2,
      background: i === 0 ? { y: rowTop, height: rowHeight } : null,
    }));
  });
}

const totalWidth = (boxes: readonly RegionBox[]): number => boxes.reduce((sum, { width }) => sum + width, 0);
