import { type ReactNode, useEffect, useRef } from 'react';
import type { LogFormat } from '../../../../log-analysis/observation.ts';
import type { LogOverview, LogPart, RunReport } from '../../../../workers/log-viewer/protocol.ts';
import { Button, icons, ToggleGroup } from '../../../kit/controls/index.ts';
import { closeLog, useYourRaft, yourRaftActions } from '../../../store/your-raft/index.ts';
import { PrivacyNote } from '../PrivacyNote.tsx';
import { countLabel, filesLabel } from '../text.ts';
import { NotesButton } from './NotesButton.tsx';
import styles from './ResultHeader.module.css';
import resultStyles from './ResultView.module.css';

const FORMAT_NAMES: Readonly<Record<LogFormat, string>> = {
  stateLines: '',
  eventLines: 'State lines and events',
  etcd: 'etcd',
  etcdTrace: 'etcd trace',
  hashicorp: 'hashicorp/raft',
  recording: 'Recorded test',
};

/** Names the open log, and has the controls that choose what the page shows. */
export function ResultHeader({ overview }: { readonly overview: LogOverview }): ReactNode {
  const fileNames = useYourRaft((state) => state.fileNames);
  const report = useYourRaft((state) => state.report);
  const heading = useRef<HTMLHeadingElement>(null);
  // The control that opened the log is gone, so screen readers continue from here.
  useEffect(() => heading.current!.focus({ preventScroll: true }), []);
  const lineCount = overview.files.reduce((sum, file) => sum + file.lineCount, 0);
  const facts = [
    report && FORMAT_NAMES[report.format],
    report && overview.parts.length === 1 && overview.parts[0]!.title,
    report && countLabel(report.serverCount, 'server'),
    countLabel(lineCount, 'line'),
  ];
  return (
    <div className={styles.header}>
      <div className={styles.title}>
        <h1 ref={heading} tabIndex={-1}>
          <icons.Document />
          {filesLabel(fileNames)}
        </h1>
        <p>{facts.filter(Boolean).join(' · ')}</p>
      </div>
      <PartPicker overview={overview} />
      {report && report.findings.length > 0 && <CardPicker report={report} />}
      <NotesButton overview={overview} clockNotes={report?.clockNotes ?? []} />
      <div className={styles.spareWidth}>
        <PrivacyNote className={styles.privacy} />
      </div>
      <Button onClick={closeLog}>Open another log</Button>
    </div>
  );
}

function PartPicker({ overview: { parts, runCount } }: { readonly overview: LogOverview }): ReactNode {
  const shownPart = useYourRaft(({ report, history }) =>
    parts.findIndex(({ type, index }) => index === (type === 'run' ? report?.run : history?.history)),
  );
  if (parts.length === 1) return null;
  const labelOf = ({ type, index, title, hasViolation }: LogPart): string => {
    const name = type === 'run' ? `Run ${index + 1} of ${runCount}` : 'Client history';
    return `${name}${title === null ? '' : `: ${title}`}${hasViolation ? ' (violation)' : ''}`;
  };
  return (
    <select
      className={resultStyles.select}
      aria-label="Run"
      value={shownPart}
      onChange={({ currentTarget }) => yourRaftActions.showPart(parts[Number(currentTarget.value)]!)}
    >
      {parts.map((part, i) => (
        <option key={i} value={i}>
          {labelOf(part)}
        </option>
      ))}
    </select>
  );
}

function CardPicker({ report: { findings } }: { readonly report: RunReport }): ReactNode {
  const showsFinding = useYourRaft((state) => state.finding !== null);
  const violationCount = findings.filter(({ isProven }) => isProven).length;
  const counts = [
    violationCount > 0 && countLabel(violationCount, 'violation'),
    violationCount < findings.length && countLabel(findings.length - violationCount, 'warning'),
  ];
  return (
    <ToggleGroup
      label="Show"
      className={styles.cardPicker}
      choices={[
        { value: 'findings', label: counts.filter(Boolean).join(', ') },
        { value: 'leaders', label: 'Leader changes' },
      ]}
      value={showsFinding ? 'findings' : 'leaders'}
      onChange={(value) => yourRaftActions.showFinding(value === 'findings' ? findings[0]! : null)}
    />
  );
}
