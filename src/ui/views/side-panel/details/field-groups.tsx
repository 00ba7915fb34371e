/** The building blocks of the data at the top of the Details tab. */
import type { ReactNode } from 'react';
import { cx } from '../../../kit/controls/index.ts';
import { TermBullet } from '../../../kit/glyphs/index.ts';
import { FieldList } from '../shared/parts.tsx';
import styles from './fields.module.css';

interface FieldGroupProps {
  readonly title: string;
  /** A tooltip that explains the title. */
  readonly help?: string;
  /** A short status at the end of the title's line. */
  readonly status?: string;
  /** Whether a short panel hides the title, because the fields are clear without it. */
  readonly isTitleOptional?: boolean;
  readonly className?: string | undefined;
  /** `FieldRow` elements. */
  readonly children?: ReactNode;
}

/** A list of fields under a small title, such as "Persistent state" or "Arguments". */
export function FieldGroup({ title, help, status, isTitleOptional = false, className, children }: FieldGroupProps) {
  return (
    <section className={className}>
      <div className={cx(styles.groupTitle, isTitleOptional && styles.optionalTitle)}>
        <h3 title={help}>{title}</h3>
        {status && <p>{status}</p>}
      </div>
      {children && <FieldList>{children}</FieldList>}
    </section>
  );
}

/** Puts two field groups side by side. */
export const FieldColumns = ({ children }: { readonly children: ReactNode }) => (
  <div className={styles.columns}>{children}</div>
);

/** A term as the value of a field. */
export const TermValue = ({ term }: { readonly term: number }) => (
  <TermBullet term={term} size={21} label={String(term)} />
);
