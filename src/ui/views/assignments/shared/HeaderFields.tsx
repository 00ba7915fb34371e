import type { ReactNode } from 'react';
import { ASSIGNMENT_LIMITS } from '../../../../formats/assignment/limits.ts';
import type { Assignment } from '../../../../formats/assignment/types.ts';
import layout from './layout.module.css';

export type AssignmentHeader = Pick<Assignment, 'title' | 'instructions'>;

export function HeaderFields(props: {
  readonly header: AssignmentHeader;
  /** The title that is used if the field stays empty. */
  readonly defaultTitle: string;
  readonly onChange: (changes: Partial<AssignmentHeader>) => void;
}): ReactNode {
  const { header, defaultTitle, onChange } = props;
  return (
    <>
      <label className={layout.field}>
        Title
        <input
          className={layout.control}
          value={header.title}
          placeholder={defaultTitle}
          maxLength={ASSIGNMENT_LIMITS.title}
          onChange={({ currentTarget }) => onChange({ title: currentTarget.value })}
        />
      </label>
      <label className={layout.field}>
        Instructions (optional)
        <textarea
          className={layout.control}
          rows={2}
          value={header.instructions}
          maxLength={ASSIGNMENT_LIMITS.instructions}
          onChange={({ currentTarget }) => onChange({ instructions: currentTarget.value })}
        />
      </label>
    </>
  );
}
