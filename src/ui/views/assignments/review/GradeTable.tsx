import { type ReactNode, useEffect, useId, useMemo, useRef, useState } from 'react';
import { listExportFormats } from '../../../../grading/export/identity.ts';
import { type ExportFormat, LMS_NAMES } from '../../../../grading/export/types.ts';
import { answerKeyId, isUnchecked, withoutUncheckedScores } from '../../../../grading/regrading.ts';
import { createReport, type ReportRow, STATUS_LABELS } from '../../../../grading/report.ts';
import { studentLabel } from '../../../../grading/students.ts';
import type { GradeRow } from '../../../../grading/types.ts';
import { pluralize } from '../../../../narration/index.ts';
import { PageLink } from '../../../components/page/PageLink.tsx';
import { Button, buttonClassName, cx, icons } from '../../../kit/controls/index.ts';
import {
  clearGrades,
  regrade,
  removeGrade,
  type SavedAssignment,
  useGrading,
} from '../../../store/assignments/index.ts';
import { downloadGrades } from '../shared/downloads.ts';
import layout from '../shared/layout.module.css';
import { Remark } from '../shared/Remark.tsx';
import { useHasStaleGrades } from '../shared/use-stale-grades.ts';
import { ExportDialog } from './ExportDialog.tsx';
import styles from './review.module.css';

const STATUS_ICONS = { passed: icons.Check, failed: icons.Cross, unreadable: icons.Info };

/** The students' grades for an assignment, with a summary and exports for learning management systems (LMS). */
export function GradeTable({ saved }: { readonly saved: SavedAssignment }): ReactNode {
  const id = useId();
  const { rows, summaryText, versionWarning } = useMemo(() => createReport(saved.grades), [saved.grades]);
  const formats = useMemo(() => listExportFormats(saved.grades), [saved.grades]);
  const isStale = useHasStaleGrades(saved);
  const isGrading = useGrading((state) => state.progress !== null);
  useEffect(() => void regrade(saved.id), [saved]);
  const [exportFormat, setExportFormat] = useState<ExportFormat | null>(null);
  const uncheckedCount = saved.grades.filter(isUnchecked).length;
  // The choice applies to one answer key, so a correction asks again.
  const [acceptedKeyId, setAcceptedKeyId] = useState('');
  const includesUnchecked = uncheckedCount > 0 && acceptedKeyId === answerKeyId(saved.assignment);
  const toExported = (grades: readonly GradeRow[]) => (includesUnchecked ? grades : withoutUncheckedScores(grades));
  const summaryElement = useRef<HTMLParagraphElement>(null);
  // The table may be below the visible part of the page, and the focus makes screen readers read the new summary.
  useEffect(() => summaryElement.current!.focus(), [summaryText]);
  return (
    <section className={cx(layout.card, layout.wide)} aria-labelledby={id}>
      <div className="control-row">
        <h2 id={id}>Grades</h2>
        <p ref={summaryElement} className={styles.total} tabIndex={-1}>
          {summaryText}
        </p>
        {formats.map((lms) => (
          <Button key={lms} variant="primary" unavailable={isStale} onClick={() => setExportFormat(lms)}>
            Export for {LMS_NAMES[lms]}
          </Button>
        ))}
        <Button
          variant={formats.length === 0 ? 'primary' : 'plain'}
          unavailable={isStale}
          onClick={() => downloadGrades({ ...saved, grades: toExported(saved.grades) })}
        >
          Download grades (CSV)
        </Button>
        <PageLink page="assignments" section={`${saved.id}/results`} className={buttonClassName()}>
          Results by question
        </PageLink>
        <Button onClick={() => clearGrades(saved)}>Clear grades</Button>
      </div>
      {isStale && (
        <div className="control-row">
          <Remark tone="warning">
            These scores may not match the answer key. You can export them once they are graded again.
          </Remark>
          <Button unavailable={isGrading} onClick={() => void regrade(saved.id)}>
            Grade again
          </Button>
        </div>
      )}
      {uncheckedCount > 0 && (
        <>
          <Remark tone="warning">
            {pluralize(uncheckedCount, 'score', 'scores')} can’t be checked against the answer key, because an earlier
            version of the quiz was not kept.
          </Remark>
          <label className="checkbox-label">
            <input
              type="checkbox"
              checked={includesUnchecked}
              onChange={({ target }) => setAcceptedKeyId(target.checked ? answerKeyId(saved.assignment) : '')}
            />
            Include scores from that version in exports
          </label>
        </>
      )}
      {versionWarning !== '' && <Remark tone="warning">{versionWarning}</Remark>}
      <table className={styles.grades} aria-labelledby={id}>
        <thead>
          <tr>
            {['Name', 'Score', 'Result', 'Reason', 'Submission'].map((heading) => (
              <th key={heading} scope="col">
                {heading}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {rows.map((row, i) => (
            <Row key={i} row={row} onRemove={() => removeGrade(saved, row.original)} />
          ))}
        </tbody>
      </table>
      {exportFormat && !isStale && (
        <ExportDialog
          lms={exportFormat}
          title={saved.assignment.title}
          rows={toExported(rows)}
          onClose={() => setExportFormat(null)}
        />
      )}
    </section>
  );
}

function Row({ row, onRemove }: { readonly row: ReportRow; readonly onRemove: () => void }): ReactNode {
  // `isRepeated` means that another row is for the same student.
  const { name, source: fileAndLine, status, score, maxScore, reason, notes, link, isRepeated } = row;
  const isPartial = status === 'failed' && score > 0;
  const Icon = isPartial ? icons.Minus : STATUS_ICONS[status];
  return (
    <tr>
      <th scope="row">
        <bdi translate="no">{studentLabel(row)}</bdi>
      </th>
      <td>{status === 'unreadable' ? '–' : `${score} of ${maxScore}`}</td>
      <td>
        <span className={styles.status} data-status={isPartial ? 'partial' : status}>
          <Icon />
          {isPartial ? 'Partial credit' : STATUS_LABELS[status]}
        </span>
      </td>
      <td>
        {reason} {notes.length > 0 && <b>{notes.join(' ')}</b>}
        {(status === 'unreadable' || isRepeated) && fileAndLine !== name && <p className="hint">{fileAndLine}</p>}
      </td>
      <td>
        <div className={styles.rowActions}>
          {link !== '' && (
            <a href={link} className={buttonClassName()} aria-label={`Open the submission of ${studentLabel(row)}`}>
              Open
            </a>
          )}
          {isRepeated && (
            <Button aria-label={`Remove the row of ${studentLabel(row)} from ${fileAndLine}`} onClick={onRemove}>
              Remove
            </Button>
          )}
        </div>
      </td>
    </tr>
  );
}
