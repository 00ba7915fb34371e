import { range } from 'd3';
import { boundsText } from '../../../model-checker/bounds.ts';
import type { ModelCheckState } from '../../store/model-checker/index.ts';
import { countsText, startText, modelCheckerText } from './text.ts';
import styles from './model-checker.module.css';

const MOST_BARS = 40;

/** A bar for each step, full where all runs of that length are checked; and the counts. */
export function DepthProgress({ search }: { readonly search: ModelCheckState }) {
  const { depth, depthFraction, result } = search.progress;
  const { steps } = search.query.bounds;
  const bars = result?.kind === 'none' ? depth : steps <= MOST_BARS ? steps : depth + 1;
  return (
    <div className={styles.depth}>
      {result?.kind !== 'found' && (
        <div aria-hidden="true">
          {range(bars).map((i) => (
            <progress key={i} value={i < depth ? 1 : i === depth ? depthFraction : 0} />
          ))}
        </div>
      )}
      <p>{countsText(search)}</p>
    </div>
  );
}

/** What a search looks at and what it does not: without this a "no" would say too much. */
export function Coverage({ search: { query, assumes } }: { readonly search: ModelCheckState }) {
  const lists = {
    [modelCheckerText.covered]: [
      `Runs that start from ${startText(query.start)}, within these bounds: ${boundsText(query.bounds)}.`,
      ...assumes,
    ],
    [modelCheckerText.notCovered]: [modelCheckerText.delivery(query.bounds), modelCheckerText.beyond],
  };
  return (
    <div className={styles.coverage}>
      {Object.entries(lists).map(([title, lines]) => (
        <div key={title}>
          <h3>{title}</h3>
          <ul>
            {lines.map((line) => (
              <li key={line}>{line}</li>
            ))}
          </ul>
        </div>
      ))}
    </div>
  );
}
