import type { ReactNode } from 'react';
import type { RunReport } from '../../../../workers/log-viewer/protocol.ts';

/** The timeline of one run, the servers' logs at the selected line, and the controls that step through the run. */
export function RunPanel({ report }: { readonly report: RunReport }): ReactNode {
  return <section>{report.observationCount}</section>;
}
