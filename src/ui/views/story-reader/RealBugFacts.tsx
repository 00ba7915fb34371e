import type { ReactNode } from 'react';
import type { RealBug } from '../../../content/real-bugs/index.ts';
import { SubscriptText } from '../../components/text/SubscriptText.tsx';
import styles from './reader.module.css';
import { readerText } from './text.ts';

/** What happened in the real implementation, and where to read about it. */
export function RealBugFacts({ bug }: { readonly bug: RealBug }): ReactNode {
  const { realBug } = readerText;
  return (
    <div className={styles.facts}>
      <section>
        <h2>{realBug.whatWentWrong(bug.implementation)}</h2>
        <p>
          <SubscriptText text={bug.whatWentWrong} />
        </p>
        <p className="control-row">
          <a href={bug.reportUrl} target="_blank" rel="noreferrer">
            {realBug.report}
          </a>
          <a href={bug.fixUrl} target="_blank" rel="noreferrer">
            {realBug.fix}
          </a>
        </p>
      </section>
      <section>
        <h2>{realBug.modelDifferences}</h2>
        <p>
          <SubscriptText text={bug.modelDifferences} />
        </p>
      </section>
    </div>
  );
}
