/** Hooks that keep the timeline's elements in step with its viewport and the playhead. */
import { type RefCallback, useEffect, useLayoutEffect, useState } from 'react';
import { MANUAL_WINDOW_STEP, DEFAULT_WINDOW_STEP, windowStep } from '../../geometry/timeline/window.ts';
import { live, type State, useStore } from '../../store/index.ts';
import { onAnimationFrame, wakeAnimationLoop } from '../../kit/animation-loop.ts';
import { useTimelineViewport } from '../../store/viewports/timeline.ts';

/** Under Follow the window stays at its closest: what matters there happens slowly. */
const selectSpeed = ({ pace }: State) => (pace.kind === 'follow' ? 0.1 : pace.speed);

/** The step for the speed that is set; it stays where it is while the speed changes little. */
export function useAutomaticStep(): number {
  const speed = useStore(selectSpeed);
  const [step, setStep] = useState<number>(DEFAULT_WINDOW_STEP);
  const manual = useStore((state) => state.manual);
  const wanted = windowStep(speed, step);
  if (wanted !== step) setStep(wanted);
  return manual ? MANUAL_WINDOW_STEP : wanted;
}

/** What of the state moves the picture although nothing plays. */
const MOVES = ['clock', 'playing', 'epoch', 'end'] as const;

/**
 * Moves elements sideways by transforms alone. `places` tells where each stands at this instant, in whole pixels where type
 * shall stay crisp; it is asked in every frame while time goes on, and when time, the run or the window has been moved.
 * Returns a ref for each element.
 */
export function useTranslateX<Name extends string>(
  names: readonly Name[],
  places: () => Readonly<Record<Name, number>>,
): Readonly<Record<Name, RefCallback<HTMLElement>>> {
  const [{ elements, refs }] = useState(() => elementsOf(names));
  useLayoutEffect(() => {
    const shown = new Map<string, number>();
    const move = () => {
      const now = places();
      for (const [name, element] of elements) {
        if (shown.get(name) === now[name]) continue;
        shown.set(name, now[name]);
        element.style.transform = `translateX(${now[name]}px)`;
      }
      return live.playing;
    };
    move();
    return onAnimationFrame(move);
  }, [elements, places]);
  useEffect(
    () => useStore.subscribe((state, before) => MOVES.some((it) => state[it] !== before[it]) && wakeAnimationLoop()),
    [],
  );
  useEffect(() => useTimelineViewport.subscribe(wakeAnimationLoop), []);
  return refs;
}

function elementsOf<Name extends string>(names: readonly Name[]) {
  const elements = new Map<Name, HTMLElement>();
  const refOf = (name: Name) => (element: HTMLElement | null) => void (element && elements.set(name, element));
  const refs = Object.fromEntries(names.map((name) => [name, refOf(name)])) as Record<Name, RefCallback<HTMLElement>>;
  return { elements, refs };
}
