import {
  type TrialTime,
  getTrialTime,
  type TrialSeries,
  getMeanTime,
  getPublishedTime,
  getTrialAtQuantile,
  useExperiment,
} from '../../store/experiment/index.ts';
import { SERIES_DASHES, openTrial, selectSeries } from './series.ts';
import { statisticText, electionTimeText, experimentText } from './text.ts';
import styles from './ResultTable.module.css';

const QUANTILES = [0.5, 0.9, 0.99] as const;

/** The statistics of each timeout range next to the paper's. This table is the text equivalent of the plot. */
export function ResultTable() {
  const allSeries = useExperiment(selectSeries);
  return (
    <div className={styles.box}>
      <table className={styles.table}>
        <caption className={styles.caption}>{experimentText.table}</caption>
        <thead>
          <tr>
            <th scope="col">{experimentText.columnRange}</th>
            {QUANTILES.map((share) => (
              <th key={share} scope="col">
                {experimentText.quantiles[share]}
              </th>
            ))}
            <th scope="col">{experimentText.columnMean}</th>
          </tr>
        </thead>
        <tbody>
          {allSeries.map((line, i) => (
            <LineRow key={line.setting.id} line={line} dash={SERIES_DASHES[i] ?? 'none'} />
          ))}
        </tbody>
      </table>
      <p className={styles.hint}>{experimentText.tableHint}</p>
    </div>
  );
}

function LineRow({ line, dash }: { readonly line: TrialSeries; readonly dash: string }) {
  const { setting, trials, targetCount, timedOutCount } = line;
  const { publishedMean, meanIsLowerBound } = setting;
  return (
    <tr>
      <th scope="row">
        <svg width="34" height="8" aria-hidden="true" className={styles.dash}>
          <line x1="0" x2="34" y1="4" y2="4" strokeDasharray={dash} />
        </svg>
        {setting.label}
        <span className={styles.count}>{experimentText.count(trials.length, targetCount)}</span>
        {timedOutCount > 0 && (
          <span className={styles.cap}>{experimentText.cap(timedOutCount, setting.timeLimit)}</span>
        )}
      </th>
      {QUANTILES.map((share) => (
        <Quantile key={share} line={line} share={share} />
      ))}
      <td>
        <span className={styles.plain}>{textOf(getMeanTime(line))}</span>
        <small>
          {experimentText.paper(
            meanIsLowerBound ? experimentText.paperAtLeast(publishedMean) : electionTimeText(publishedMean),
          )}
        </small>
      </td>
    </tr>
  );
}

const textOf = (time: TrialTime | null): string => (time === null ? '–' : statisticText(time));

function Quantile({ line, share }: { readonly line: TrialSeries; readonly share: (typeof QUANTILES)[number] }) {
  const trial = getTrialAtQuantile(line, share);
  const paperTime = getPublishedTime(line.setting.published, share);
  const text = textOf(trial && getTrialTime(trial, line.setting));
  return (
    <td>
      {trial === null ? (
        <span className={styles.plain}>{text}</span>
      ) : (
        <button
          type="button"
          className={styles.figure}
          aria-label={experimentText.open(line.setting.label, experimentText.quantileNames[share], text)}
          onClick={() => void openTrial(line.setting, trial.seed)}
        >
          {text}
        </button>
      )}
      {paperTime !== null && <small>{experimentText.paper(electionTimeText(paperTime))}</small>}
    </td>
  );
}
