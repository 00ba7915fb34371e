/** A picture of the whole run as a slider through time: for keys and for pointers. */
import { type KeyboardEvent, type PointerEvent, useRef } from 'react';
import type { Micros } from '../../../sim/state/types.ts';
import { actions } from '../../store/index.ts';

export interface TimeSlider {
  readonly label: string;
  readonly clock: Micros;
  readonly end: Micros;
  /** Where it stands, in words. */
  readonly place: string;
}

/** A step of the vertical arrows is a hundredth of the run, and a millisecond at least. */
const LEAST_PART: Micros = 1000;

/** What a slider through time is to those who hear it: its arrows step by event or by a hundredth, its pages by tenths. */
export function timeSliderProps({ label, clock, end, place }: TimeSlider) {
  const part = Math.max(LEAST_PART, end / 100);
  const onKeyDown = (event: KeyboardEvent) => {
    if (event.altKey || event.ctrlKey || event.metaKey || event.shiftKey) return;
    const act = {
      ArrowRight: actions.step,
      ArrowLeft: actions.stepBack,
      ArrowUp: () => actions.nudge(part),
      ArrowDown: () => actions.nudge(-part),
      PageUp: () => actions.nudge(10 * part),
      PageDown: () => actions.nudge(-10 * part),
      Home: actions.goToStart,
      End: actions.goToEnd,
    }[event.key];
    if (!act) return;
    event.preventDefault();
    event.stopPropagation();
    act();
  };
  return {
    role: 'slider',
    tabIndex: 0,
    'aria-label': label,
    'aria-valuemin': 0,
    'aria-valuemax': Math.round(end / 1000),
    'aria-valuenow': Math.round(clock / 1000),
    'aria-valuetext': place,
    onKeyDown,
  } as const;
}

/** A pointer that is drawn along a line: `onMove` learns where it is and where it was, null when it is put down. */
export function useSliderDrag(onMove: (x: number, before: number | null) => void) {
  const last = useRef<number | null>(null);
  const move = ({ clientX, currentTarget }: PointerEvent) => {
    const x = clientX - currentTarget.getBoundingClientRect().left;
    onMove(x, last.current);
    last.current = x;
  };
  const end = () => {
    last.current = null;
  };
  return {
    onPointerDown(event: PointerEvent) {
      if (event.button !== 0) return;
      event.currentTarget.setPointerCapture(event.pointerId);
      last.current = null;
      move(event);
    },
    onPointerMove(event: PointerEvent) {
      if (last.current !== null) move(event);
    },
    onPointerUp: end,
    onPointerCancel: end,
  };
}
