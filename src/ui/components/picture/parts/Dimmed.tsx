import type { ReactNode } from 'react';
import styles from './parts.module.css';

/** Fades the parts of a picture that its slide is not about. */
export function Dimmed({ when, children }: { readonly when: boolean; readonly children: ReactNode }) {
  return <g className={when ? styles.dimmed : undefined}>{children}</g>;
}
