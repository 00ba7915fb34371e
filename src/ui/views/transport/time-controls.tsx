/** What time it is, how fast it goes, and single steps through it. */
import { icons, IconButton } from '../../kit/controls/index.ts';
import { formatClock } from '../../../narration/core/numbers.ts';
import { actions, MANUAL_SPEEDS, SPEEDS, type State, useStore } from '../../store/index.ts';
import styles from './Transport.module.css';
import { transportText } from './text.ts';

const selectSpeedNow = (state: State) => {
  // What was chosen by hand has no speed.
  if (!state.playing || state.manual) return '';
  if (state.speedMode.kind === 'auto') return transportText.now(state.speed, null);
  return state.tooSlow ? transportText.now(state.speed, state.speedMode.speed) : '';
};

/** Simulated time of the picture; below it, where that is not what the speed beside it says, how fast it goes. */
export function ClockDisplay() {
  return (
    <span className={styles.clock}>
      <span>{useStore((state) => `${formatClock(state.clock)} s`)}</span>
      <output className={styles.now}>{useStore(selectSpeedNow)}</output>
    </span>
  );
}

const AUTO = 'follow';

/** The speed in named steps; Auto, the first of them, adjusts itself. What was chosen by hand is slowed or hastened. */
export function SpeedControl() {
  const manual = useStore((state) => state.manual);
  const pace = useStore((state) => state.speedMode);
  const handPace = useStore((state) => state.manualSpeed);
  const fixed = pace.kind === 'auto' ? AUTO : pace.speed;
  const byHand = handPace === 1 ? AUTO : handPace;
  return (
    <select
      className={styles.speed}
      aria-label={transportText.speed}
      value={manual ? byHand : fixed}
      onChange={({ currentTarget: { value } }) =>
        value === AUTO ? actions.setAutoSpeed() : (manual ? actions.setManualSpeed : actions.setSpeed)(Number(value))
      }
    >
      <option value={AUTO}>{transportText.auto}</option>
      {(manual ? MANUAL_SPEEDS.filter((one) => one !== 1) : SPEEDS).map((speed) => (
        <option key={speed} value={speed}>
          {transportText.times(speed)}
        </option>
      ))}
    </select>
  );
}

/** One event back, one forward. */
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
