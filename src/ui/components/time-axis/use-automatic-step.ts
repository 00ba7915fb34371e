import { useState } from 'react';
import { DEFAULT_ZOOM_LEVEL, MANUAL_CLOCK_ZOOM_LEVEL, zoomLevelForSpeed } from '../../geometry/time-axis/zoom-steps.ts';
import { type State, useStore } from '../../store/index.ts';

/** At Auto speed the axis keeps its default zoom, because the important events play slowly. */
const selectSpeed = ({ speedMode }: State) => (speedMode.kind === 'auto' ? 0.1 : speedMode.speed);

/** The time axis's zoom level for the playback speed. It doesn't change when the speed changes only a little. */
export function useAutomaticZoomStep(): number {
  const speed = useStore(selectSpeed);
  const [step, setStep] = useState<number>(DEFAULT_ZOOM_LEVEL);
  const hasManualClock = useStore((state) => state.isManualClock);
  const targetStep = zoomLevelForSpeed(speed, step);
  if (targetStep !== step) setStep(targetStep);
  return hasManualClock ? MANUAL_CLOCK_ZOOM_LEVEL : targetStep;
}
