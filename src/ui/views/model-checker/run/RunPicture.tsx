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
  /** Whether more steps may follow, in which case no step is marked as the key step yet. */
  readonly isOpen?: boolean;
  /**
   * In the game, reserves `places` slots on one line, so that the layout doesn't shift when a step is added. `par` is
   * the number of steps in the shortest solution.
   */
  readonly board?: { readonly places: number; readonly par: number };
}

/**
 * Draws a run step by step, wrapping onto several lines if needed. Each line ends with the logs after its last step, or
 * after the selected step.
 */
export function RunPicture({ run, isOpen = false, board }: RunPictureProps) {
  const { before: initialCluster, steps } = run;
  const [selection, setSelection] = useState<{ readonly run: RunDiagram; readonly step: number } | null>(null);
  const selectedStep = selection?.run === run ? selection.step : null;
  const selectStep = (step: number) => setSelection({ run, step });
  const keyStep = isOpen ? null : run.decisive;
  const explainedStep = selectedStep ?? keyStep?.step ?? (isOpen || steps.length === 0 ? steps.length - 1 : 0);
  const clusters = [initialCluster, ...steps.map(({ after }) => after)];
  const serverCount = clusters.at(-1)!.servers.length;

  const radioGroupName = useId();
  const box = useRef<HTMLDivElement>(null);
  const { width } = useSize(box, { width: 1000, height: 0 });
  const isList = useNarrow();
  const columns = runLogColumns(
    Math.max(board ? 2 : 1, ...clusters.map(({ longest: longestLogLength }) => longestLogLength)),
    isList ? width - 110 : width / 3,
  );
  const slotCount = board?.places ?? Math.max(1, steps.length);
  const slotsPerLine = isList || board ? slotCount : stepsPerLine(slotCount, width, columns);
  useEffect(() => {
    if (selectedStep !== null) box.current!.querySelector(':checked')?.scrollIntoView({ block: 'nearest' });
  }, [selectedStep]);

  const renderSlot = (i: number) => {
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
        <input
          type="radio"
          name={radioGroupName}
          checked={i === explainedStep}
          readOnly
          onClick={() => selectStep(i)}
        />
        <b>
          {i + 1} {i === keyStep?.step && !board && <small>{runPictureText.keyStep}</small>}
        </b>{' '}
        <span className={board && !isList ? 'visually-hidden' : undefined}>
          {runPictureText.caption(step.description)}
        </span>
        <StepDiagram before={clusters[i]!} step={step} rows={serverCount} />
      </label>
    );
  };
  return (
    <div
      ref={box}
      className={styles.run}
      style={{ '--rows': serverCount, '--places': slotsPerLine } as CSSProperties}
      data-roomy={(slotsPerLine === slotCount && !board && !isOpen) || undefined}
      role="group"
      aria-label={runPictureText.steps}
    >
      {range(0, slotCount, slotsPerLine).map((firstSlot) => {
        const line = range(firstSlot, firstSlot + slotsPerLine);
        const stepsTaken =
          selectedStep !== null && line.includes(selectedStep)
            ? selectedStep + 1
            : Math.min(firstSlot + slotsPerLine, steps.length);
        return (
          <div key={firstSlot} className={styles.line}>
            <div className={styles.start}>
              <ClusterServers cluster={clusters[firstSlot]!} />
            </div>
            <div className={styles.steps}>{line.map(renderSlot)}</div>
            <div className={styles.end}>
              <b>{runPictureText.after(stepsTaken)}</b>
              <ClusterServers cluster={clusters[stepsTaken]!} />
              <ClusterLogs cluster={clusters[stepsTaken]!} columns={columns} />
            </div>
          </div>
        );
      })}
      {(explainedStep >= 0 || board) && (
        <div className={styles.reason}>
          {explainedStep < 0 ? (
            <p>{runPictureText.noStep}</p>
          ) : (
            <StepReason
              step={steps[explainedStep]!}
              number={explainedStep + 1}
              decisive={keyStep?.step === explainedStep ? keyStep : null}
            />
          )}
          <IconButton
            label={runPictureText.earlier}
            unavailable={explainedStep <= 0}
            onClick={() => selectStep(explainedStep - 1)}
          >
            <icons.Left />
          </IconButton>
          <IconButton
            label={runPictureText.later}
            unavailable={explainedStep === steps.length - 1}
            onClick={() => selectStep(explainedStep + 1)}
          >
            <icons.Right />
          </IconButton>
        </div>
      )}
    </div>
  );
}
