import { range } from 'd3';
import { Fragment } from 'react';
import { EntryBox } from '../../components/log-entry/EntryBox.tsx';
import { icons } from '../../kit/controls/index.ts';
import { analyzeDraft, createDraftRow } from '../log-editor/draft.ts';
import { practiceText } from './text.ts';
import styles from './SamplePuzzle.module.css';

const labels = practiceText.puzzles;

/** S2 has one of the longest logs but cannot win, which is the usual trap in an exam. */
const SAMPLE_LOGS = ['1 1 2', '1 1 1 1', '1 1 2 2', '1 1', '1 1 2'];

/** A log puzzle with the verdicts of the real analysis. */
export function SamplePuzzle() {
  const { logs, result } = analyzeDraft(SAMPLE_LOGS.map(createDraftRow));
  const { electability, safetyRanges } = result!;
  const indexes = range(1, Math.max(...logs.map(({ log }) => log.length)) + 1);
  const lastSafeRange = safetyRanges.findLast(({ status }) => status === 'safe')!;
  return (
    <figure className={styles.puzzle} aria-label={labels.sample}>
      <div className={styles.logs}>
        <small aria-hidden="true">{labels.index}</small>
        {indexes.map((index) => (
          <small key={index} className={styles.index} aria-hidden="true">
            {index}
          </small>
        ))}
        <small className={styles.verdict}>{labels.canWin}</small>
        {electability.candidates.map(({ id, voters }) => {
          const { log } = logs[id - 1]!;
          const canWin = electability.winners.includes(id);
          return (
            <Fragment key={id}>
              <b>S{id}</b>{' '}
              {indexes.map((index) => {
                const term = log[index - 1];
                return <EntryBox key={index} look={term ? 'unknown' : 'missing'} term={term} />;
              })}
              <span className={styles.verdict} data-wins={canWin}>
                {canWin ? <icons.Check /> : <icons.Cross />}
                <b>{labels.verdict(canWin)}</b> <span>{labels.votes(voters.length, logs.length)}</span>{' '}
              </span>
            </Fragment>
          );
        })}
      </div>
      <p>
        <b>{labels.safeEntry(lastSafeRange.lastIndex, lastSafeRange.term)}</b> {labels.safeMeaning}
      </p>
    </figure>
  );
}
