/** The size of a story's picture, which has the logs below the cluster if its box is tall. */
import { fitPicture, MIN_SCALE, stacksViews } from '#ui/geometry/picture-size.ts';

/** Two views above each other, in the picture's units. The largest width is the last one that `stacksViews` accepts. */
const STACKED_SIZE = { minWidth: 600, maxWidth: 999, height: 1000 };
const MAX_SINGLE_VIEW_HEIGHT = 760;
/** From this ratio of height to width on, two views get a larger scale above each other than side by side. */
const MIN_TALL_RATIO = 5 / 6;

/** In a tall box, one view gets the same scale as two, so that the text keeps its size from slide to slide. */
export const fitStoryPicture: typeof fitPicture = (box, partCount, minViewHeight) => {
  const isTall = !stacksViews(box.width / MIN_SCALE) && box.height >= MIN_TALL_RATIO * box.width;
  if (!isTall || partCount > 2) return fitPicture(box, partCount, minViewHeight);
  const scale = Math.max(MIN_SCALE, Math.min(box.width / STACKED_SIZE.minWidth, box.height / STACKED_SIZE.height));
  const maxHeight = partCount === 2 ? STACKED_SIZE.height : MAX_SINGLE_VIEW_HEIGHT;
  return {
    width: Math.floor(Math.min(box.width / scale, STACKED_SIZE.maxWidth)),
    height: Math.floor(Math.min(box.height / scale, maxHeight)),
    scale,
  };
};
