/**
 * Returns a paused animation through evenly spaced transforms. Setting its `currentTime`, from 0 to `length`, moves the
 * element, and `cancel` releases it.
 *
 * This is the cheapest way to translate an element on every frame. After a change to `style.transform`, even with
 * `will-change`, Chromium checks the whole page for overlapping layers. It skips that for an animated translation.
 */
export function createTransformTrack(element: Element, transforms: string[], length: number): Animation {
  const track = element.animate({ transform: transforms }, { duration: length, fill: 'both' });
  track.pause();
  return track;
}
