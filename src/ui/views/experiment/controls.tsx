import { sum } from 'd3';
import { Button, ToggleGroup } from '../../kit/controls/index.ts';
import {
  type ExperimentState,
  experimentActions,
  getTimeAtQuantile,
  TRIAL_COUNTS,
  useExperiment,
} from '../../store/experiment/index.ts';
import { statisticText, experimentText } from './text.ts';
import styles from './Experiment.module.css';

const selectPhase = ({ phase }: ExperimentState) => phase;
const selectDone = ({ lines }: ExperimentState) => sum(lines, ({ trials }) => trials.length);
const selectOf = ({ lines }: ExperimentState) => sum(lines, ({ wanted }) => wanted);
const selectWanted = ({ wanted }: ExperimentState) => wanted;

/** Start and stop, and how far it has come. */
export function ExperimentControls() {
  const phase = useExperiment(selectPhase);
  const done = useExperiment(selectDone);
  const of = useExperiment(selectOf);
  const running = phase === 'running';
  const { start, stop, reset } = experimentActions;
  const { said, ...act } = {
    asking: { said: '' },
    running: { said: experimentText.running(done, of), children: experimentText.stop, onClick: stop },
    stopped: { said: experimentText.stopped(done, of), children: experimentText.resume, onClick: start },
    done: { said: experimentText.done(of), children: experimentText.startOver, onClick: reset },
    failed: { said: experimentText.failed, children: experimentText.tryAgain, onClick: start },
  }[phase];
  return (
    <div className={styles.controls}>
      {/* One button, which has the focus when the reader has locked in, and keeps it. */}
      <Button look={running || phase === 'done' ? 'plain' : 'primary'} autoFocus {...act} />
      {!running && <TrialCountField />}
      <p className={styles.count}>{said}</p>
      <progress className={styles.progress} value={done} max={of} aria-label={experimentText.running(done, of)} />
    </div>
  );
}

const CHOICES = TRIAL_COUNTS.map((n) => ({ value: String(n), label: experimentText.howManyChoice(n) }));

/** How often each range is tried. */
export function TrialCountField() {
  return (
    <ToggleGroup
      label={experimentText.howMany}
      choices={CHOICES}
      value={String(useExperiment(selectWanted))}
      onChange={(n) => experimentActions.setTrialCount(Number(n))}
    />
  );
}

/** Said once for each line that is through, and at the end: not at each trial. */
const selectSaid = (state: ExperimentState): string => {
  const { phase, lines } = state;
  if (phase === 'asking') return '';
  // Tried from the last to the first.
  const latest = lines.find(({ trials, wanted }) => trials.length >= wanted);
  const median = latest && getTimeAtQuantile(latest, 0.5);
  const told = !latest
    ? experimentText.announceStart
    : median
      ? experimentText.announceSeries(latest.setting.label, statisticText(median))
      : '';
  if (phase === 'done') return `${told} ${experimentText.done(selectOf(state))}`;
  return phase === 'failed' ? experimentText.failed : told;
};

/** How far it has come, for whoever cannot see it. */
export function ProgressAnnouncement() {
  return (
    <p role="status" className="visually-hidden">
      {useExperiment(selectSaid)}
    </p>
  );
}
