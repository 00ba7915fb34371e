import { useEffect, useRef } from 'react';
import { useStore } from '../../store/index.ts';
import styles from './TourPointer.module.css';
import { selectTourTargets } from './targets.ts';

/** In pixels. */
const GAP_TO_TARGET = 3;
const MIN_GAP_TO_WINDOW_EDGE = 2;

/** Draws a ring around the control that a step of the guided tour names. Screen readers get the step's text instead. */
export function TourPointer() {
  // The CSS selectors of the possible targets, one per line, or '' if there is nothing to point at.
  const selectors = useStore(selectTourTargets);
  const ring = useRef<HTMLDivElement>(null);
  useEffect(() => {
    if (selectors === '') return undefined;
    // A target can appear late or move without any event, so it is measured on every frame.
    let frame = requestAnimationFrame(function follow() {
      if (ring.current) placeRing(ring.current, findVisibleBox(selectors.split('\n')));
      frame = requestAnimationFrame(follow);
    });
    return () => cancelAnimationFrame(frame);
  }, [selectors]);
  return (
    selectors !== '' && (
      <div key={selectors} ref={ring} className={styles.ring} aria-hidden="true" data-tour-pointer="" hidden />
    )
  );
}

function findVisibleBox(selectors: readonly string[]): DOMRect | undefined {
  return selectors
    .flatMap((selector) => [...document.querySelectorAll(selector)])
    .map((element) => element.getBoundingClientRect())
    .find(({ width, height }) => width > 0 && height > 0);
}

function placeRing(ring: HTMLElement, box: DOMRect | undefined): void {
  ring.toggleAttribute('hidden', box === undefined);
  if (box === undefined) return;
  const left = Math.max(MIN_GAP_TO_WINDOW_EDGE, box.left - GAP_TO_TARGET);
  const top = Math.max(MIN_GAP_TO_WINDOW_EDGE, box.top - GAP_TO_TARGET);
  const width = Math.min(window.innerWidth - MIN_GAP_TO_WINDOW_EDGE, box.right + GAP_TO_TARGET) - left;
  const height = Math.min(window.innerHeight - MIN_GAP_TO_WINDOW_EDGE, box.bottom + GAP_TO_TARGET) - top;
  Object.assign(ring.style, { left: `${left}px`, top: `${top}px`, width: `${width}px`, height: `${height}px` });
}
