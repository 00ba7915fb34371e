import type { ReactNode } from 'react';
import styles from './fields.module.css';

/** Puts two field groups side by side. */
export const FieldColumns = ({ children }: { readonly children: ReactNode }) => (
  <div className={styles.columns}>{children}</div>
);
