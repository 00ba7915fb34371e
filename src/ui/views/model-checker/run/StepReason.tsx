import { NarrationText } from '../../../components/text/NarrationText.tsx';
import { ruleSentence, ruleText, sentenceOf } from '../../../../narration/index.ts';
import type { RunDiagram, RunDiagramStep } from '../../../store/model-checker/index.ts';
import { runPictureText } from './text.ts';

interface ReasonProps {
  readonly step: RunDiagramStep;
  readonly number: number;
  /** Where it is this step that decides. */
  readonly decisive: RunDiagram['decisive'];
}

/** The rule behind a step, with the values that it looked at. */
export function StepReason({ step, number, decisive }: ReasonProps) {
  const firings = step.rows.flatMap((row) => row.fired.map((fired) => ({ row, fired })));
  // A leader may have to send anew for this step: what counts is what the receiver makes of it.
  const server = 'flight' in step.choice ? step.choice.flight.to : step.choice.server;
  const there = firings.filter(({ row }) => row.server === server);
  const told =
    firings.find(({ row, fired }) => row.id === decisive?.event && fired.rule === decisive.rule) ??
    firings.find(({ fired }) => fired.off) ??
    there.findLast(({ row, fired }) => fired.rule === sentenceOf(row).rule) ??
    there[0];
  return (
    <p aria-live="polite" aria-atomic="true">
      <b>
        {runPictureText.step(number, decisive !== null)}: {step.description}
        {told && ` · ${ruleText(told.fired.rule)!.name} (${ruleText(told.fired.rule)!.section})`}
      </b>{' '}
      {told && <NarrationText parts={ruleSentence(told.fired, told.row)} bullets />}
    </p>
  );
}
