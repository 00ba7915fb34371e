import type { ReactNode } from 'react';
import styles from './parts.module.css';

/** Fades the parts of a picture that are outside the focus. */
export function Dimmed({ when, children }: { readonly when: boolean; readonly children: ReactNode }) {
  return <g className={when ? styles.dimmed : undefined}>{children}</g>;
}
