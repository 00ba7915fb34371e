import { FiredRuleCards } from '../../../components/rules/FiredRuleCards.tsx';
import { NarrationText } from '../../../components/text/NarrationText.tsx';
import { diagnosisText, explanationTitle, formatClock, formatCount, plainText } from '../../../../narration/index.ts';
import type { EventId, Micros } from '../../../../sim/state/types.ts';
import { actions, type Explanation } from '../../../store/index.ts';
import { ModelCheckerButton } from '../shared/model-checker-links.tsx';
import { TextButton, PanelSection, SelectionTitle } from '../shared/parts.tsx';
import { sidePanelText } from '../shared/text.ts';
import { CausalChain, Consequences } from './CausalChain.tsx';
import styles from './why.module.css';

const labels = {
  when: (clock: string, id: string) => `${clock} s, event ${id}`,
  origin: 'Origin',
  lastElection: 'The last successful election',
  history: 'How this happened',
  /** These titles include the time, because the run may continue while the answer is still on the screen. */
  whyNot: (clock: string) => `Why not? At ${clock} s:`,
  at: (clock: string) => `At ${clock} s:`,
  noAnswer: (clock: string) => `Why is there no response yet? At ${clock} s:`,
  stale: 'Why is this response stale?',
} as const;

interface ExplanationViewProps {
  /** Whether to offer a related model checker question. */
  readonly offersModelChecker?: boolean;
  readonly explanation: Explanation;
  readonly currentEvent: EventId;
  readonly onJump: (event: EventId) => void;
}
export function ExplanationView({
  explanation,
  offersModelChecker = false,
  currentEvent,
  onJump,
}: ExplanationViewProps) {
  const { now, event, causes, diagnosis } = explanation;
  return (
    <div className={styles.explanation} key={event?.id}>
      <SelectionTitle
        title={<NarrationText parts={explanationTitle(explanation)} />}
        subtitle={diagnosis === null && event && labels.when(formatClock(event.at), formatCount(event.id + 1))}
      />
      {offersModelChecker && <ModelCheckerButton explanation={explanation} />}
      {diagnosis && <Diagnosis diagnosis={diagnosis} now={now} />}
      {event && (
        <>
          <CausalChain
            causes={causes}
            title={diagnosis ? chainTitle(explanation) : ''}
            currentEvent={currentEvent}
            onJump={onJump}
          />
          <FiredRuleCards row={event} />
          <Consequences explanation={explanation} now={now} currentEvent={currentEvent} onJump={onJump} />
        </>
      )}
    </div>
  );
}

interface DiagnosisProps {
  readonly diagnosis: NonNullable<Explanation['diagnosis']>;
  /** The time at which the diagnosis was made. */
  readonly now: Micros;
}

/** Explains why something hasn't happened, and which servers it is waiting for. */
function Diagnosis({ diagnosis, now }: DiagnosisProps) {
  const { reasons, serverNotes } = diagnosisText(diagnosis, now);
  // A diagnosis with `safety` says whether an entry from the starting logs is safe, so it is not a "Why not?".
  const title =
    diagnosis.kind === 'operationPending' ? labels.noAnswer : 'safety' in diagnosis ? labels.at : labels.whyNot;
  return (
    <PanelSection title={diagnosis.kind === 'stale' ? labels.stale : title(formatClock(now))}>
      {reasons.map((sentence, i) => (
        <p key={i} className={styles.missing}>
          <NarrationText parts={sentence} showsTermBullets />
        </p>
      ))}
      {serverNotes.length > 0 && (
        <ul className={styles.waits}>
          {serverNotes.map(({ servers, text }) => (
            <li key={plainText(text)}>
              {servers.map((server) => (
                <TextButton key={server} onClick={() => actions.select({ kind: 'server', server })}>
                  <b className={styles.token}>{sidePanelText.server(server)}</b>
                </TextButton>
              ))}
              <span>
                <NarrationText parts={text} showsTermBullets />
              </span>
            </li>
          ))}
        </ul>
      )}
    </PanelSection>
  );
}

function chainTitle({ query, diagnosis }: Explanation): string {
  if (query.about === 'leader') return labels.lastElection;
  return /compacted|stale|operationPending/.test(diagnosis?.kind ?? '') ? labels.history : labels.origin;
}
