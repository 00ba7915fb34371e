import { NarrationText } from '../../../components/text/NarrationText.tsx';
import { ruleSentence, ruleText, sentenceOf } from '../../../../narration/index.ts';
import type { RunDiagram, RunDiagramStep } from '../../../store/model-checker/index.ts';
import { runPictureText } from './text.ts';

interface ReasonProps {
  readonly step: RunDiagramStep;
  readonly number: number;
  /** The deciding event and rule if this is the run's key step, or null otherwise. */
  readonly decisive: RunDiagram['decisive'];
}

/** Explains the rule behind a step, with the values that the rule used. */
export function StepReason({ step, number, decisive }: ReasonProps) {
  const firings = step.rows.flatMap((row) => row.fired.map((firing) => ({ row, fired: firing })));
  // The leader may have to resend a message for this step, so prefer the rules that fired at the receiver.
  const server = 'flight' in step.choice ? step.choice.flight.to : step.choice.server;
  const receiverFirings = firings.filter(({ row }) => row.server === server);
  // Prefer the run's deciding rule, then a rule that is turned off (`off`), then the rule that the narration cites.
  const mainFiring =
    firings.find(({ row, fired: firing }) => row.id === decisive?.event && firing.rule === decisive.rule) ??
    firings.find(({ fired: firing }) => firing.off) ??
    receiverFirings.findLast(({ row, fired: firing }) => firing.rule === sentenceOf(row).rule) ??
    receiverFirings[0];
  return (
    <p aria-live="polite" aria-atomic="true">
      <b>
        {runPictureText.step(number, decisive !== null)}: {step.description}
        {mainFiring && ` · ${ruleText(mainFiring.fired.rule)!.name} (${ruleText(mainFiring.fired.rule)!.section})`}
      </b>{' '}
      {mainFiring && <NarrationText parts={ruleSentence(mainFiring.fired, mainFiring.row)} bullets />}
    </p>
  );
}
