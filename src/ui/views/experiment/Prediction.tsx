/** What the reader expects, before anything is shown, and beside what came. */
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

/** Who asked anew has lost the button that he pressed. */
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
  const ranges = (asked: 'fastest' | 'longestTail') => (
    <ToggleGroup
      label={experimentText[asked]}
      choices={choices}
      value={expected[asked]}
      onChange={(range) => experimentActions.setPrediction({ [asked]: range })}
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

/** What was expected beside what came, once every line has some trials. */
export function PredictionOutcome() {
  const lines = useExperiment(selectSeries);
  const expected = useExperiment(selectExpected);
  const came = { fastest: findFastestSetting(lines), longestTail: findLongestTailSetting(lines) };
  if (came.fastest === '') return null;
  const beside = (asked: 'fastest' | 'longestTail', share: number) => (
    <dd>
      {experimentText.you} <b>{said(lines, expected[asked], share)}</b>. {experimentText.here}:{' '}
      <b>{said(lines, came[asked], share)}</b>.
    </dd>
  );
  return (
    <section className={styles.outcome}>
      <h2>{experimentText.outcome}</h2>
      <dl>
        <dt>{experimentText.outcomeFastest}</dt>
        {beside('fastest', 0.5)}
        <dt>{experimentText.outcomeTail}</dt>
        {beside('longestTail', 0.99)}
      </dl>
      <ul>
        {experimentText.explanation.map((sentence) => (
          <li key={sentence}>{sentence}</li>
        ))}
      </ul>
    </section>
  );
}

function said(lines: readonly TrialSeries[], id: string, share: number): string {
  const line = lines.find(({ setting }) => setting.id === id);
  const figure = line && getTimeAtQuantile(line, share);
  return line && figure ? experimentText.withFigure(line.setting.label, statisticText(figure)) : '';
}
