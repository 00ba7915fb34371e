import type { ReactNode } from 'react';
import { SubscriptText } from '../../components/text/SubscriptText.tsx';
import styles from './model-checker.module.css';

/** What was asked, the answer in large letters, and beside them what can be done now. */
export function ResultHeading(props: {
  readonly kicker?: string;
  readonly title: string;
  readonly detail?: string;
  readonly children?: ReactNode;
}) {
  return (
    <div className={styles.heading}>
      <hgroup>
        {props.kicker && (
          <p>
            <SubscriptText text={props.kicker} />
          </p>
        )}
        <h2>{props.title}</h2>
      </hgroup>
      {props.children}
      {props.detail && (
        <p className={styles.detail}>
          <SubscriptText text={props.detail} />
        </p>
      )}
    </div>
  );
}
