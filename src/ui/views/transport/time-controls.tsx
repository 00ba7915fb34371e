/** The clock display, the speed picker and the step buttons. */
import { icons, IconButton } from '../../kit/controls/index.ts';
import { formatClock } from '../../../narration/core/numbers.ts';
import { actions, MANUAL_SPEEDS, SPEEDS, type State, useStore } from '../../store/index.ts';
import styles from './Transport.module.css';
import { transportText } from './text.ts';

const selectActualSpeedText = (state: State) => {
  // A replay with the manual clock has no speed in simulated time.
  if (!state.playing || state.isManualClock) return '';
  if (state.speedMode.kind === 'auto') return transportText.actualSpeed(state.speed, null);
  // If the simulation can't keep up, show the actual speed next to the requested speed.
  return state.isTooSlow ? transportText.actualSpeed(state.speed, state.speedMode.speed) : '';
};

/** Shows the simulated time, and below it the actual speed if the speed picker doesn't show that. */
export function ClockDisplay() {
  return (
    <span className={styles.clock}>
      <span>{useStore((state) => `${formatClock(state.clock)} s`)}</span>
      <output className={styles.now}>{useStore(selectActualSpeedText)}</output>
    </span>
  );
}

/** The value of the Auto option, which adapts the speed to what is happening in the run. */
const AUTO = 'follow';

/** The speed picker. With the manual clock, it scales the pace of the replay instead, and Auto means 1x. */
export function SpeedControl() {
  const manual = useStore((state) => state.isManualClock);
  const speedMode = useStore((state) => state.speedMode);
  const manualSpeed = useStore((state) => state.manualSpeed);
  const autoClockValue = speedMode.kind === 'auto' ? AUTO : speedMode.speed;
  const manualValue = manualSpeed === 1 ? AUTO : manualSpeed;
  return (
    <select
      className={styles.speed}
      aria-label={transportText.speed}
      value={manual ? manualValue : autoClockValue}
      onChange={({ currentTarget: { value } }) =>
        value === AUTO ? actions.setAutoSpeed() : (manual ? actions.setManualSpeed : actions.setSpeed)(Number(value))
      }
    >
      <option value={AUTO}>{transportText.auto}</option>
      {(manual ? MANUAL_SPEEDS.filter((option) => option !== 1) : SPEEDS).map((speed) => (
        <option key={speed} value={speed}>
          {transportText.speedMultiplier(speed)}
        </option>
      ))}
    </select>
  );
}

export const StepButtons = () => (
  <>
    <IconButton label={transportText.stepBack} onClick={actions.stepBack}>
      <icons.StepBack />
    </IconButton>
    <IconButton label={transportText.step} onClick={actions.step}>
      <icons.StepForward />
    </IconButton>
  </>
);
