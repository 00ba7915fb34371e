import { NarrationText } from '../../../components/text/NarrationText.tsx';
import { diagnosisText, formatClock, plainText } from '../../../../narration/index.ts';
import type { Micros } from '../../../../sim/state/types.ts';
import { actions, type Explanation } from '../../../store/index.ts';
import { EventMarker, TextButton } from '../shared/parts.tsx';
import partStyles from '../shared/parts.module.css';
import { sidePanelText } from '../shared/text.ts';
import styles from './why.module.css';

interface Props {
  readonly diagnosis: NonNullable<Explanation['diagnosis']>;
  /** The time of the diagnosis. It is shown, because the run may continue while the answer is on the screen. */
  readonly now: Micros;
}

/**
 * The last item in the list of causes that answers a "Why?" question. Its diagnosis says why something, such as a
 * commit, has not happened, and which servers it is waiting for.
 */
export function DiagnosisStep({ diagnosis, now }: Props) {
  const { headline, reasons, serverNotes } = diagnosisText(diagnosis, now);
  // The reasons for an uncommitted entry start by naming the entry and counting its replicas. `safety`, whether a future
  // leader can overwrite the entry, is set only for an entry that was in the logs when the run started.
  const headlineRepeatsReason =
    diagnosis.kind === 'notCommitted' && diagnosis.copies < diagnosis.needed && !diagnosis.safety;
  return (
    <li className={`${partStyles.moment} ${styles.diagnosis}`}>
      <span>{formatClock(now)}</span>
      <EventMarker mark="solid" />
      <div>
        <p>
          {!headlineRepeatsReason && <NarrationText parts={[...headline, '. ']} />}
          {reasons.map((sentence, i) => (
            <span key={i}>
              <NarrationText parts={sentence} />{' '}
            </span>
          ))}
        </p>
        {serverNotes.length > 0 && (
          <ul className={styles.waits}>
            {serverNotes.map(({ servers, text }) => (
              <li key={plainText(text)}>
                {servers.map((server) => (
                  <TextButton key={server} onClick={() => actions.select({ kind: 'server', server })}>
                    {sidePanelText.server(server)}
                  </TextButton>
                ))}
                <span>
                  <NarrationText parts={text} />
                </span>
              </li>
            ))}
          </ul>
        )}
      </div>
    </li>
  );
}
