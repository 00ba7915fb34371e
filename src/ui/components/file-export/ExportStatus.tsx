import styles from './ExportStatus.module.css';
import { fileExportText } from './text.ts';
import type { ExportState } from './use-export-job.ts';

/** The progress bar of a running export, or the result of the latest one. */
export function ExportStatus({ progress, message, hasFailed }: ExportState) {
  return (
    <div className={styles.status}>
      <p role="status" data-problem={hasFailed || undefined}>
        {progress === null ? message : fileExportText.working}
      </p>
      {progress !== null && <progress aria-label={fileExportText.progress} value={progress} />}
    </div>
  );
}
