/** The size of a picture in its own units, which are the pixels of a 1280x720 slide. */

export interface PictureSize {
  readonly width: number;
  readonly height: number;
}

export interface FittedPictureSize extends PictureSize {
  /** Screen pixels per unit. */
  readonly scale: number;
}

export const SLIDE_SIZE: PictureSize = { width: 1280, height: 720 };

const MIN_WIDTH = 600;
const MAX_WIDTH = 1200;
export const MIN_VIEW_HEIGHT = 440;
/** The view of a small cluster can give up its empty space and its key, which is better than scrolling. */
export const LOW_VIEW_HEIGHT = 360;
/** On a slide, and for each of several views that are above each other. */
export const MAX_VIEW_HEIGHT = 560;
const MAX_HEIGHT = 760;
/** A low box gets smaller text before it gets a lower picture, which would leave out labels. */
const PREFERRED_VIEW_HEIGHT = 500;
const MIN_WIDTH_FOR_TWO_VIEWS = 1000;
/** The smallest font size is 22 units, which must be at least 13 pixels on the screen. */
export const MIN_SCALE = 0.6;

/**
 * The build draws the first slide of each story and lesson at these sizes, from the largest to the smallest. A picture that is slightly
 * larger than one of them takes that size, so that nothing moves when the app replaces the built slide.
 */
export const STANDARD_SIZES: readonly PictureSize[] = [
  { width: MAX_WIDTH, height: MAX_HEIGHT },
  { width: MAX_WIDTH, height: 670 },
  { width: MAX_WIDTH, height: 600 },
  { width: 650, height: 475 },
  { width: 650, height: MIN_VIEW_HEIGHT },
  { width: MIN_WIDTH, height: MAX_HEIGHT },
  { width: MIN_WIDTH, height: 670 },
  { width: MIN_WIDTH, height: 600 },
  { width: MIN_WIDTH, height: 550 },
  { width: MIN_WIDTH, height: PREFERRED_VIEW_HEIGHT },
];
const MIN_STANDARD_SHARE = 0.88;

/** Whether a picture of this width draws its views above each other instead of side by side. */
export const stacksViews = (width: number): boolean => width < MIN_WIDTH_FOR_TWO_VIEWS;

/** Whether a viewer that fills this window has no room for two views side by side. Its text is beside the picture from 880 px on, and in a low window. */
export const hasNarrowPicture = ({ width, height }: PictureSize): boolean =>
  stacksViews((height < 490 && width >= 560 ? width - 250 : width) / MIN_SCALE);

/**
 * Chooses the size of a picture for a box that is measured in screen pixels. A narrow box gets a narrower picture instead
 * of smaller text. If the box is too small even for that, the picture is larger than the box. `partCount` is the
 * number of views or compared runs in the picture.
 */
export function fitPicture(box: PictureSize, partCount: number, minViewHeight = MIN_VIEW_HEIGHT): FittedPictureSize {
  const fullWidth = stacksViews(box.width / MIN_SCALE) && partCount === 1 ? MIN_WIDTH : MAX_WIDTH;
  const scale = Math.max(MIN_SCALE, Math.min(box.width / fullWidth, box.height / PREFERRED_VIEW_HEIGHT));
  const width = clamp(box.width / scale, MIN_WIDTH, MAX_WIDTH);
  const rowCount = stacksViews(width) ? partCount : 1;
  const height =
    rowCount * clamp(box.height / scale / rowCount, minViewHeight, rowCount > 1 ? MAX_VIEW_HEIGHT : MAX_HEIGHT);
  const standardWidth = STANDARD_SIZES.find((size) => nearlyFills(size.width, width))?.width;
  const standard = STANDARD_SIZES.find((size) => size.width === standardWidth && nearlyFills(size.height, height));
  if (!standard) return { width, height, scale };
  return { ...standard, scale: Math.max(scale, Math.min(box.width / standard.width, box.height / standard.height)) };
}

const nearlyFills = (length: number, room: number): boolean => length <= room && length >= MIN_STANDARD_SHARE * room;

/** Dividing by the scale can give 529.999... instead of 530. */
const ROUNDING_ERROR = 1e-9;
const clamp = (value: number, min: number, max: number): number =>
  Math.floor(Math.max(min, Math.min(max, value)) + ROUNDING_ERROR);
