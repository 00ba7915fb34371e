import { useShallow } from 'zustand/react/shallow';
import { Button } from '../../kit/controls/index.ts';
import { actions, type State, useStore } from '../../store/index.ts';
import { disabledRulesSummary } from '../../../narration/rules/disabled-rules.ts';
import { spoilerFreeHeadline } from '../lesson-player/headlines.ts';
import { currentLessonStep } from '../../components/question/lesson-selectors.ts';
import { Prose } from '../../components/text/Prose.tsx';
import { StatusHeadline } from '../../components/headline/StatusHeadline.tsx';
import { ClickerButtons } from './ClickerButtons.tsx';
import { toggleProjectorLogs } from './logs-visibility.ts';
import styles from './projector.module.css';
import { projectorText } from './text.ts';

/** The number of characters that fit on the headline's second line. A longer caption appears below the headline. */
const MAX_LINE_LENGTH = 72;

const isLong = (text: string): boolean => text.length > MAX_LINE_LENGTH;

/**
 * Returns the lesson step's text, or '' if there is none or the question panel shows it. A scenario's note is hidden
 * until playback reaches its step, because it describes the state at that step.
 */
function selectCaption({ lesson }: State): string {
  if (lesson === null || (lesson.isFromScenario && lesson.position.phase === 'movingToStep')) return '';
  const step = currentLessonStep(lesson);
  if (step.question !== undefined) return '';
  return step.task !== undefined && lesson.position.phase === 'doingTask'
    ? `${step.text} ${step.task.instruction}`
    : step.text;
}

/**
 * The headline during a presentation: the cluster's status and a caption, with the presenter's buttons on the right.
 */
export function ProjectorHeadline({ onOpenNotes }: { readonly onOpenNotes: () => void }) {
  const { term, text, detail: subtitle, isViolation: hasViolation } = useStore(useShallow(spoilerFreeHeadline));
  const disabledRuleIds = useStore((state) => state.disabledRules);
  const caption = useStore(selectCaption);
  const hasEntries = useStore((state) => state.logs.longestLogLength > 0);
  const disabledRules = disabledRuleIds.length > 0 && !hasViolation ? disabledRulesSummary(disabledRuleIds) : '';
  const secondLine = caption !== '' && !isLong(caption) ? caption : disabledRules || subtitle;
  return (
    <header className={styles.headline} data-broken={hasViolation || undefined}>
      <StatusHeadline term={term} text={text} detail={secondLine} />
      <nav className={styles.nav} aria-label={projectorText.presentation}>
        {/* These buttons are for the presenter, and fade out when the pointer is idle. */}
        <span className={styles.autoHide}>
          {hasEntries && (
            <Button variant="headline" onClick={toggleProjectorLogs}>
              {projectorText.logs}
            </Button>
          )}
          <Button variant="headline" className={styles.notes} onClick={onOpenNotes}>
            {projectorText.notes}
          </Button>
          <Button variant="headline" onClick={actions.leavePresentation}>
            {projectorText.leave}
          </Button>
        </span>
        <Button variant="headline" aria-label={projectorText.showQrCode} onClick={() => actions.openDialog('qrCode')}>
          <QrCodeIcon />
          <kbd className={styles.key}>A</kbd>
        </Button>
        <ClickerButtons />
      </nav>
    </header>
  );
}

/** A QR code icon. */
function QrCodeIcon() {
  return (
    <svg
      width="16"
      height="16"
      viewBox="0 0 16 16"
      fill="none"
      stroke="currentColor"
      strokeWidth="1.6"
      aria-hidden="true"
    >
      <path d="M1 1h5v5H1zM10 1h5v5h-5zM1 10h5v5H1z" />
      <path d="M10 10h2v2h-2zM13 13h2v2h-2zM13 9h2M9 14h2" />
    </svg>
  );
}

/** Shows the lesson step's text when it is too long for the headline. */
export function ProjectorCaption() {
  const text = useStore(selectCaption);
  if (!isLong(text)) return null;
  return (
    <p className={styles.caption}>
      <Prose text={text} isInsideControl />
    </p>
  );
}
