import { FiredRuleCards, RuleCard } from '../../../components/rules/FiredRuleCards.tsx';
import { NarrationText } from '../../../components/text/NarrationText.tsx';
import { SubscriptText } from '../../../components/text/SubscriptText.tsx';
import { explanationTitle, ruleText } from '../../../../narration/index.ts';
import { catalogRuleOf } from '../../../../narration/rules/disabled-rules.ts';
import type { EventId } from '../../../../sim/state/types.ts';
import { NO_SERVER } from '../../../geometry/server-ids.ts';
import { type Explanation, useStore } from '../../../store/index.ts';
import { CausalChain, Consequences } from './CausalChain.tsx';
import { DiagnosisStep } from './DiagnosisStep.tsx';
import styles from './why.module.css';

/** The rule that an uncommitted entry is waiting for. `commitsByCount` is the id of the bug that disables this rule. */
const COMMIT_RULE = catalogRuleOf('commitsByCount');

interface Props {
  readonly explanation: Explanation;
  /** The question that is answered. Without it, the heading states what happened. */
  readonly question?: string;
  /** Whether to list the event's effects below the rule. */
  readonly showsEffects?: boolean;
  /** The event in the chain that the user has jumped to, or `NO_EVENT`. */
  readonly currentEvent: EventId;
  readonly onJump: (event: EventId) => void;
}

/**
 * An explanation as a chain of events, followed by the Raft rule that applied. If the question is why something has not
 * happened, the chain ends with a diagnosis of what is preventing it now.
 */
export function ExplanationView({ explanation, question, showsEffects = true, currentEvent, onJump }: Props) {
  const { now, event, causes, diagnosis } = explanation;
  const isCommitRuleOn = useStore(({ disabledRules }) => !disabledRules.includes('commitsByCount'));
  const waitsForCommitRule = diagnosis?.kind === 'notCommitted' && diagnosis.leader !== NO_SERVER && isCommitRuleOn;
  return (
    <div className={styles.explanation} key={event?.id}>
      <div>
        <h3 className={styles.question}>
          <NarrationText parts={question === undefined ? explanationTitle(explanation) : [question]} />
        </h3>
        <CausalChain
          causes={causes}
          showsOnlyHeadlines={diagnosis?.kind === 'notCommitted'}
          currentEvent={currentEvent}
          onJump={onJump}
        >
          {diagnosis && <DiagnosisStep diagnosis={diagnosis} now={now} />}
        </CausalChain>
      </div>
      {waitsForCommitRule ? (
        <RuleCard rule={COMMIT_RULE}>
          <SubscriptText text={ruleText(COMMIT_RULE)!.statement} />
        </RuleCard>
      ) : (
        event && <FiredRuleCards row={event} />
      )}
      {showsEffects && <Consequences explanation={explanation} now={now} currentEvent={currentEvent} onJump={onJump} />}
    </div>
  );
}
