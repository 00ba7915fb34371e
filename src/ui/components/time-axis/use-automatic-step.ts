import { useState } from 'react';
import { DEFAULT_WINDOW_STEP, MANUAL_WINDOW_STEP, windowStep } from '../../geometry/time-axis/zoom-steps.ts';
import { type State, useStore } from '../../store/index.ts';

/** At Auto speed the axis keeps its default zoom, because the important events play slowly. */
const selectSpeed = ({ speedMode }: State) => (speedMode.kind === 'auto' ? 0.1 : speedMode.speed);

/** The zoom step for the playback speed. It doesn't change when the speed changes only a little. */
export function useAutomaticStep(): number {
  const speed = useStore(selectSpeed);
  const [step, setStep] = useState<number>(DEFAULT_WINDOW_STEP);
  const manual = useStore((state) => state.manual);
  const wanted = windowStep(speed, step);
  if (wanted !== step) setStep(wanted);
  return manual ? MANUAL_WINDOW_STEP : wanted;
}
