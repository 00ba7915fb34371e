import { range } from 'd3';
import { type CSSProperties, useEffect, useId, useRef, useState } from 'react';
import { useNarrow } from '../../../hooks/use-screen.ts';
import { useSize } from '../../../hooks/use-size.ts';
import { IconButton, icons } from '../../../kit/controls/index.ts';
import type { RunDiagram } from '../../../store/model-checker/index.ts';
import { ClusterLogs, ClusterServers } from './cluster-state.tsx';
import { StepDiagram } from './StepDiagram.tsx';
import { runLogColumns, stepsPerLine } from './layout.ts';
import { StepReason } from './StepReason.tsx';
import { runPictureText } from './text.ts';
import styles from './RunPicture.module.css';

interface RunPictureProps {
  readonly run: RunDiagram;
  /** More steps may follow, so none decides yet. */
  readonly isOpen?: boolean;
  /** A run that grows has a place for each step that it may take, all in one line: nothing moves when one is added. */
  readonly board?: { readonly places: number; readonly par: number };
}

/** A run step by step, in as many lines as it takes. Each ends with the logs after its last step, or the one that is picked. */
export function RunPicture({ run, isOpen = false, board }: RunPictureProps) {
  const { before, steps } = run;
  const [pick, setPick] = useState<{ readonly of: RunDiagram; readonly step: number } | null>(null);
  const picked = pick?.of === run ? pick.step : null;
  const go = (step: number) => setPick({ of: run, step });
  const decisive = isOpen ? null : run.decisive;
  const told = picked ?? decisive?.step ?? (isOpen || steps.length === 0 ? steps.length - 1 : 0);
  const clusters = [before, ...steps.map(({ after }) => after)];
  const rows = clusters.at(-1)!.servers.length;

  const name = useId();
  const box = useRef<HTMLDivElement>(null);
  const { width } = useSize(box, { width: 1000, height: 0 });
  const isList = useNarrow();
  const columns = runLogColumns(
    Math.max(board ? 2 : 1, ...clusters.map(({ longest }) => longest)),
    isList ? width - 110 : width / 3,
  );
  const places = board?.places ?? Math.max(1, steps.length);
  const perLine = isList || board ? places : stepsPerLine(places, width, columns);
  useEffect(() => {
    if (picked !== null) box.current!.querySelector(':checked')?.scrollIntoView({ block: 'nearest' });
  }, [picked]);

  const place = (i: number) => {
    const step = steps[i];
    if (step === undefined)
      return (
        board && (
          <span key={i} className={styles.free} aria-hidden="true">
            {i + 1 === board.par ? runPictureText.par : i + 1}
          </span>
        )
      );
    return (
      <label key={i} className={styles.step}>
        <input type="radio" name={name} checked={i === told} readOnly onClick={() => go(i)} />
        <b>
          {i + 1} {i === decisive?.step && !board && <small>{runPictureText.keyStep}</small>}
        </b>{' '}
        <span className={board && !isList ? 'visually-hidden' : undefined}>
          {runPictureText.caption(step.description)}
        </span>
        <StepDiagram before={clusters[i]!} step={step} rows={rows} />
      </label>
    );
  };
  return (
    <div
      ref={box}
      className={styles.run}
      style={{ '--rows': rows, '--places': perLine } as CSSProperties}
      data-roomy={(perLine === places && !board && !isOpen) || undefined}
      role="group"
      aria-label={runPictureText.steps}
    >
      {range(0, places, perLine).map((first) => {
        const line = range(first, first + perLine);
        const taken = picked !== null && line.includes(picked) ? picked + 1 : Math.min(first + perLine, steps.length);
        return (
          <div key={first} className={styles.line}>
            <div className={styles.start}>
              <ClusterServers cluster={clusters[first]!} />
            </div>
            <div className={styles.steps}>{line.map(place)}</div>
            <div className={styles.end}>
              <b>{runPictureText.after(taken)}</b>
              <ClusterServers cluster={clusters[taken]!} />
              <ClusterLogs cluster={clusters[taken]!} columns={columns} />
            </div>
          </div>
        );
      })}
      {(told >= 0 || board) && (
        <div className={styles.reason}>
          {told < 0 ? (
            <p>{runPictureText.noStep}</p>
          ) : (
            <StepReason step={steps[told]!} number={told + 1} decisive={decisive?.step === told ? decisive : null} />
          )}
          <IconButton label={runPictureText.earlier} unavailable={told <= 0} onClick={() => go(told - 1)}>
            <icons.Left />
          </IconButton>
          <IconButton label={runPictureText.later} unavailable={told === steps.length - 1} onClick={() => go(told + 1)}>
            <icons.Right />
          </IconButton>
        </div>
      )}
    </div>
  );
}
