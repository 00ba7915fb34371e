/** The form in which the user predicts the results, and the comparison of that prediction with the measurements. */
import { Button, ToggleGroup } from '../../kit/controls/index.ts';
import {
  type ExperimentState,
  experimentActions,
  findFastestSetting,
  getTimeAtQuantile,
  type TrialSeries,
  findLongestTailSetting,
  useExperiment,
} from '../../store/experiment/index.ts';
import { TrialCountField } from './controls.tsx';
import { selectSeries } from './series.ts';
import { statisticText, experimentText } from './text.ts';
import styles from './Experiment.module.css';

const selectExpected = ({ expected }: ExperimentState) => expected;

/** "Start over" removes the button that had the focus, so move the focus to the heading. */
function focusAfterResults(heading: HTMLElement | null): void {
  if (document.activeElement === document.body) heading?.focus();
}

export function Prediction() {
  const expected = useExperiment(selectExpected);
  const choices = useExperiment(selectSeries).map(({ setting: { id, label } }) => ({
    ...{ value: id, label: label.replace(' ms', '') },
    name: experimentText.range(label.replace(' ms', '')),
  }));
  const ready = expected.fastest !== '' && expected.longestTail !== '';
  const ranges = (question: 'fastest' | 'longestTail') => (
    <ToggleGroup
      label={experimentText[question]}
      choices={choices}
      value={expected[question]}
      onChange={(range) => experimentActions.setPrediction({ [question]: range })}
      className={styles.ranges}
    />
  );
  return (
    <section className={styles.question}>
      <h2 ref={focusAfterResults} tabIndex={-1}>
        {experimentText.question}
      </h2>
      <p>{experimentText.fastest}</p>
      {ranges('fastest')}
      <p>
        {experimentText.longestTail} <span className={styles.hint}>{experimentText.tailHint}</span>
      </p>
      {ranges('longestTail')}
      <div className={styles.controls}>
        <Button
          look="primary"
          unavailable={!ready}
          aria-describedby="experiment-hint"
          onClick={experimentActions.start}
        >
          {experimentText.submit}
        </Button>
        <TrialCountField />
        <p id="experiment-hint" className={styles.hint}>
          {ready ? experimentText.hidden : experimentText.chooseFirst}
        </p>
      </div>
    </section>
  );
}

/** Shows the prediction next to the measured result, once every timeout range has some trials. */
export function PredictionOutcome() {
  const lines = useExperiment(selectSeries);
  const expected = useExperiment(selectExpected);
  const measured = { fastest: findFastestSetting(lines), longestTail: findLongestTailSetting(lines) };
  if (measured.fastest === '') return null;
  const comparison = (question: 'fastest' | 'longestTail', share: number) => (
    <dd>
      {experimentText.you} <b>{describeRange(lines, expected[question], share)}</b>. {experimentText.here}:{' '}
      <b>{describeRange(lines, measured[question], share)}</b>.
    </dd>
  );
  return (
    <section className={styles.outcome}>
      <h2>{experimentText.outcome}</h2>
      <dl>
        <dt>{experimentText.outcomeFastest}</dt>
        {comparison('fastest', 0.5)}
        <dt>{experimentText.outcomeTail}</dt>
        {comparison('longestTail', 0.99)}
      </dl>
      <ul>
        {experimentText.explanation.map((sentence) => (
          <li key={sentence}>{sentence}</li>
        ))}
      </ul>
    </section>
  );
}

function describeRange(lines: readonly TrialSeries[], id: string, share: number): string {
  const line = lines.find(({ setting }) => setting.id === id);
  const time = line && getTimeAtQuantile(line, share);
  return line && time ? experimentText.withFigure(line.setting.label, statisticText(time)) : '';
}
